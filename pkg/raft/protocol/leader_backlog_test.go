package protocol

import (
	"testing"
	"time"
)

// slowFollower drives a leader that takes a snapshot after every write. n2 answers at once. n3 needs a snapshot of ten bytes, and stores one
// byte of it for each write.
type slowFollower struct {
	*Node
	t                 *testing.T
	chunks, installed int
	lossy, dead       bool
}

func newSlowFollower(t *testing.T) *slowFollower {
	s := &slowFollower{Node: leaderWithSnapshot(t), t: t}
	s.snapshot.Size = 10
	s.progress["n2"].match, s.progress["n2"].next = s.commitIndex, s.commitIndex+1
	return s
}

func (s *slowFollower) write(count int) {
	s.t.Helper()
	for range count {
		_, out, err := s.Propose(s.now.Add(200*time.Millisecond), make([]byte, 100))
		if err != nil {
			s.t.Fatal(err)
		}
		sent(s.Node, out)
		for _, peer := range s.peers {
			for _, m := range s.Replicate(s.now, peer).Send {
				s.answer(m)
			}
		}
		at, ok := s.SnapshotAt(s.log.last().Index)
		if !ok {
			s.t.Fatal("the write was not committed")
		}
		at.Size = 10
		sent(s.Node, s.SnapshotStored(at))
	}
}

func (s *slowFollower) answer(m Message) {
	var reply Body = AppendEntriesReply{Term: s.Term(), Success: true}
	lost := s.dead && m.To == "n3"
	if chunk, ok := m.Body.(InstallSnapshotRequest); ok {
		s.chunks++
		lost = lost || s.lossy && s.chunks%3 == 0
		done := !lost && chunk.Offset+1 == chunk.Size
		if done {
			s.installed++
		}
		reply = InstallSnapshotReply{Term: s.Term(), NextOffset: chunk.Offset + 1, Installed: done}
	}
	if lost {
		s.Failed(s.now, m.To, m.RequestID)
		return
	}
	s.Receive(s.now, Message{From: m.To, To: m.From, RequestID: m.RequestID, Body: reply})
}

func (s *slowFollower) logLength() Index { return s.log.last().Index - s.log.compacted.Index }

func TestBacklog_OneSnapshotIsEnough(t *testing.T) {
	for _, lossy := range []bool{false, true} {
		s := newSlowFollower(t)
		s.lossy = lossy
		s.write(40)
		if lag := s.commitIndex - s.progress["n3"].match; s.installed != 1 || lag != 0 || s.logLength() != 0 {
			t.Errorf("lossy %t: %d snapshots, a lag of %d, and %d entries in the log, want 1, 0 and 0", lossy, s.installed, lag, s.logLength())
		}
	}
}

func TestBacklog_LogStaysBounded(t *testing.T) {
	for name, c := range map[string]struct {
		happen func(*slowFollower)
		most   Index
	}{
		"the follower dies":       {func(s *slowFollower) { s.dead = true }, 37},
		"it falls too far behind": {func(s *slowFollower) { s.opts.SnapshotBytes = 3 * (100 + entryOverhead) }, 8},
		"the disk is low":         {func(s *slowFollower) { s.SetFreeSpace(s.reserve() * 3 / 2) }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSlowFollower(t)
			if s.write(3); s.logLength() != 7 {
				t.Fatalf("the leader keeps %d entries for n3, want the 4 that it had and 3 new ones", s.logLength())
			}
			c.happen(s)
			for range 100 {
				if s.write(1); s.logLength() > c.most {
					t.Fatalf("the log has %d entries, want at most %d", s.logLength(), c.most)
				}
			}
		})
	}
}
