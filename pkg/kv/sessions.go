package kv

import (
	"crypto/sha256"

	"github.com/tidwall/btree"
)

// session stores a client's last write and its result, so that a repeated write has no second effect (§8, thesis §6.3).
type session struct {
	id       uint64 // index of the entry that created it
	ttl      uint64 // how long it may stay unused, in milliseconds of log time (the timestamps of commands; see logClock)
	deadline uint64 // log time at which it expires
	last     uint64 // sequence number of the last write; 0: none yet
	digest   [sha256.Size]byte
	result   Result
}

// expiry is the sort key of sessionTable.byDeadline.
type expiry struct{ deadline, id uint64 }

// sessionTable holds the sessions that have not expired.
type sessionTable struct {
	byID       btree.Map[uint64, session] // holds values instead of pointers, so that later writes do not change a snapshot's copy
	byDeadline *btree.BTreeG[expiry]
	expired    uint64 // number of sessions that have expired
}

func newSessionTable() sessionTable {
	earlier := func(a, b expiry) bool {
		return a.deadline < b.deadline || a.deadline == b.deadline && a.id < b.id
	}
	return sessionTable{byDeadline: btree.NewBTreeGOptions(earlier, btree.Options{NoLocks: true})}
}

// expire deletes the sessions whose deadline has passed.
func (t *sessionTable) expire(now uint64) {
	for {
		first, ok := t.byDeadline.Min()
		if !ok || first.deadline > now {
			return
		}
		t.delete(first.id)
		t.expired++
	}
}

func (t *sessionTable) create(id, now uint64, c Command) Result {
	if uint64(t.byID.Len()) >= c.Limit {
		return Result{Verdict: SessionsFull}
	}
	t.put(session{id: id, ttl: c.TTL, deadline: now + c.TTL})
	return Result{}
}

func (t *sessionTable) delete(id uint64) Result {
	s, ok := t.byID.Delete(id)
	if !ok {
		return Result{Verdict: SessionGone}
	}
	t.byDeadline.Delete(expiry{s.deadline, s.id})
	return Result{}
}

// put adds or replaces a session.
func (t *sessionTable) put(s session) {
	old, existed := t.byID.Set(s.id, s)
	if existed && old.deadline != s.deadline {
		t.byDeadline.Delete(expiry{old.deadline, old.id})
	}
	t.byDeadline.Set(expiry{s.deadline, s.id})
}

// admit extends the deadline of the command's session. "fresh" is true if c is a new write, which the caller must execute.
// Otherwise result is a rejection, or the stored result of the write that c repeats.
func (t *sessionTable) admit(c Command, now uint64) (s session, result Result, fresh bool) {
	s, ok := t.byID.Get(c.Session)
	if !ok {
		return s, Result{Verdict: SessionGone}, false
	}
	s.deadline = now + s.ttl
	t.put(s)
	switch {
	case c.Sequence > s.last:
		return s, Result{}, true
	case c.Sequence < s.last:
		return s, Result{Verdict: SequenceTooOld}, false
	case c.digest() != s.digest:
		return s, Result{Verdict: SequenceReused}, false
	}
	return s, s.result, false
}

// remember stores the result of a session's new write.
func (t *sessionTable) remember(s session, c Command, result Result) {
	result.Replayed = true
	s.last, s.digest, s.result = c.Sequence, c.digest(), result
	t.put(s)
}
