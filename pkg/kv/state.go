package kv

import (
	"fmt"

	"whitewater/pkg/raft/protocol"
)

// Verdict says what a command did.
type Verdict uint8

const (
	// Done: the command took effect.
	Done Verdict = iota
	// ConditionFailed: the key has another revision, which is Result.Revision.
	ConditionFailed
	// TooLarge: the new value would have exceeded Command.Limit.
	TooLarge
	// SessionGone: the session does not exist or has expired.
	SessionGone
	// SequenceReused: the session has used the sequence number for another write.
	SequenceReused
	// SequenceTooOld: the session has a newer write. The result of this one is no longer known.
	SequenceTooOld
	// SessionsFull: there are already Command.Limit sessions.
	SessionsFull
)

// Result is the result of applying one command.
type Result struct {
	Verdict  Verdict
	Position protocol.Position // position of the command's entry; for a repeated write, of the first attempt's entry
	Revision protocol.Index    // the key's revision, or the index of the entry that deleted it; 0: the key did not exist
	Replayed bool              // the command repeats a write, and this is the result of the first one
}

// state depends on the applied entries alone, so that all nodes agree.
type state struct {
	applied  protocol.Position
	now      uint64 // log time, in milliseconds since 1970
	keys     keyTable
	sessions sessionTable
}

// apply applies an entry and returns its result. It returns ErrGap if e does not directly follow the last applied entry.
func (s *state) apply(e protocol.Entry) (Result, error) {
	if e.Index != s.applied.Index+1 {
		return Result{}, fmt.Errorf("apply entry %d after %d: %w", e.Index, s.applied.Index, ErrGap)
	}
	if e.Kind != protocol.EntryCommand {
		s.applied = e.Position()
		return Result{Position: e.Position()}, nil
	}
	c, err := decodeCommand(e.Data)
	if err != nil {
		return Result{}, fmt.Errorf("apply entry %d: %w", e.Index, err)
	}
	s.applied = e.Position()
	s.now = max(s.now, c.Time)
	s.sessions.expire(s.now)
	result := s.execute(c)
	if !result.Replayed {
		result.Position = e.Position()
	}
	return result, nil
}

// execute returns the result of c, the command of the entry at s.applied.
func (s *state) execute(c Command) Result {
	switch c.Op {
	case OpCreateSession:
		return s.sessions.create(uint64(s.applied.Index), s.now, c)
	case OpDeleteSession:
		return s.sessions.delete(c.Session)
	}
	if c.Session == 0 {
		return s.write(c)
	}
	sess, result, fresh := s.sessions.admit(c, s.now)
	if !fresh {
		return result
	}
	result = s.write(c)
	result.Position = s.applied
	s.sessions.remember(sess, c, result)
	return result
}

// write changes one key.
func (s *state) write(c Command) Result {
	key := string(c.Key)
	if c.Op == OpPut && c.Condition == Always { // one search of the table is enough
		return s.set(key, nil, c.Value)
	}
	old, present := s.keys.get(key)
	switch {
	case !c.allows(old, present):
		return Result{Verdict: ConditionFailed, Revision: old.revision}
	case c.Op == OpDelete:
		return s.remove(key, present)
	case c.Op == OpPut:
		return s.set(key, nil, c.Value)
	case uint64(len(old.value)+len(c.Value)) > c.Limit:
		return Result{Verdict: TooLarge, Revision: old.revision}
	}
	return s.set(key, old.value, c.Value)
}

// set stores prefix + suffix as a key's value. It copies suffix, so that the entry's memory can be freed.
func (s *state) set(key string, prefix, suffix []byte) Result {
	value := append(prefix, suffix...) // appending in place is safe: readers of the old value stop at len(prefix)
	s.keys.set(key, record{value: value, revision: s.applied.Index})
	return Result{Revision: s.applied.Index}
}

// allows reports whether the command's condition is met by the key's current record.
func (c Command) allows(old record, present bool) bool {
	switch c.Condition {
	case IfRevision:
		return present && uint64(old.revision) == c.Revision
	case IfAbsent:
		return !present
	}
	return true
}

func (s *state) remove(key string, present bool) Result {
	if !present {
		return Result{}
	}
	s.keys.delete(key)
	return Result{Revision: s.applied.Index}
}
