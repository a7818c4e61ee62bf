package protocol

import (
	"slices"
	"testing"
	"time"
)

// TestHeartbeat_WhileEntriesAreSynced: a follower with a slow disk answers heartbeats about what it has synced, and no others.
func TestHeartbeat_WhileEntriesAreSynced(t *testing.T) {
	n := newTestNode(t, "n2", 3, nil)
	request := func(prev Index, entries ...Entry) []Message {
		term := Term(min(prev, 1))
		n.lastRequestID++
		return n.Receive(n.now, Message{From: "n1", To: "n2", RequestID: n.lastRequestID, Body: AppendEntriesRequest{
			Term: 1, LeaderID: "n1", PrevLogIndex: prev, PrevLogTerm: term, Entries: entries,
		}}).Send
	}
	if got := request(0); len(got) != 0 {
		t.Errorf("it answered %v before its term was durable", got)
	}
	n.Persisted(n.now, n.disk.issued)
	request(0, Entry{Index: 1, Term: 1})
	n.Persisted(n.now, n.disk.issued)
	if got := request(1, Entry{Index: 2, Term: 1}); len(got) != 0 {
		t.Errorf("it acknowledged an entry before it was durable: %v", got)
	}
	if got := request(1); len(got) != 1 || !got[0].Body.(AppendEntriesReply).Success {
		t.Errorf("a heartbeat about synced entries got %v, want a reply at once", got)
	}
	if got := request(2); len(got) != 0 {
		t.Errorf("a heartbeat about an entry that is being synced got %v", got)
	}
	if got := n.Persisted(n.now, n.disk.issued).Send; len(got) != 2 {
		t.Errorf("after the sync it sent %v, want both replies", got)
	}
}

// TestLeader_DiskHangs: a leader whose storage finishes nothing hands over, and does not campaign until it works again.
func TestLeader_DiskHangs(t *testing.T) { hungLeader(t) }

func hungLeader(t testing.TB) {
	n := newTestNode(t, "n1", 3, func(o *Options) { o.DisablePreVote, o.DisableCheckQuorum = true, true })
	elect(t, n) // its first entry is not durable
	var sent []Message
	var trigger Trigger
	began := n.now
	for n.Role() == Leader && n.now.Sub(began) < time.Minute {
		out := n.Tick(n.Deadline())
		sent = append(sent, out.Send...)
		for _, e := range out.Events {
			if change, ok := e.(RoleChanged); ok {
				trigger = change.Trigger
			}
		}
	}
	if took := n.now.Sub(began); trigger != DiskHangs || took < n.opts.DiskTimeout || took > n.opts.DiskTimeout+n.opts.ElectionTimeout {
		t.Fatalf("it stopped leading by %q after %v, want %q after %v", trigger, took, DiskHangs, n.opts.DiskTimeout)
	}
	if !slices.ContainsFunc(sent, func(m Message) bool { _, ok := m.Body.(TimeoutNowRequest); return ok }) {
		t.Error("it asked nobody to take over")
	}
	if n.Tick(n.Deadline()); n.Role() != Follower || !n.Status().DiskHangs {
		t.Errorf("it is a %v while its disk hangs, want a follower", n.Role())
	}
	n.Persisted(n.now, n.disk.issued)
	if n.Tick(n.Deadline()); n.Role() != Candidate || n.Status().DiskHangs {
		t.Errorf("it is a %v after its disk works again, want a candidate", n.Role())
	}
}

// TestNew_FirstTimeouts: the members of a new cluster take turns from the start.
func TestNew_FirstTimeouts(t *testing.T) { firstTimeouts(t) }

func firstTimeouts(t testing.TB) {
	last := time.Duration(0)
	for _, id := range memberIDs(3) {
		n := newTestNode(t, id, 3, nil)
		first := n.Deadline().Sub(n.started)
		if first < last || first > 150*time.Millisecond {
			t.Fatalf("%s waits %v, want more than %v and at most 150ms", id, first, last)
		}
		last = first
	}
}
