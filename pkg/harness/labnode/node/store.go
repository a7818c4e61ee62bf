package node

import (
	"bytes"
	"encoding/json"
)

// store is the replicated state. Every node executes the same commands in the same order, and so has the same state.
type store struct {
	Keys     map[string]record `json:"keys"`
	Sessions map[int]session   `json:"sessions"`
}

type record struct {
	Value    []byte `json:"value"`
	Revision int    `json:"revision"` // index of the entry that last changed the key
}

// session remembers the last write of a client, so that a repeated request does not take effect twice.
type session struct {
	Seq    uint64 `json:"seq"`
	Result result `json:"result"`
}

// result is the outcome of a command.
type result struct {
	Index    int    `json:"index"`
	Revision int    `json:"revision"` // revision of the key; 0: it does not exist
	Value    []byte `json:"-"`
	Status   status `json:"status"`
	Replayed bool   `json:"-"` // the command is a retry, and this is the first attempt's result
}

type status string

const (
	done      status = ""
	failed    status = "condition failed"
	noSession status = "no such session"
	tooOld    status = "the session has later writes"
)

func newStore() *store { return &store{Keys: map[string]record{}, Sessions: map[int]session{}} }

// apply executes the command of the entry at index.
func (s *store) apply(index int, c command) result {
	if c.Op == opSession {
		s.Sessions[index] = session{}
		return result{Index: index}
	}
	if c.Session == 0 {
		return s.execute(index, c)
	}
	last, known := s.Sessions[c.Session]
	switch {
	case !known:
		return result{Index: index, Status: noSession}
	case c.Seq < last.Seq:
		return result{Index: index, Status: tooOld}
	case c.Seq == last.Seq:
		last.Result.Replayed = true
		return last.Result
	}
	r := s.execute(index, c)
	s.Sessions[c.Session] = session{c.Seq, r}
	return r
}

func (s *store) execute(index int, c command) result {
	old := s.Keys[c.Key]
	r := result{Index: index, Revision: old.Revision}
	switch c.Op {
	case opGet:
		r.Value = old.Value
		return r
	case opDelete:
		delete(s.Keys, c.Key)
		if old.Revision != 0 {
			r.Revision = index
		}
		return r
	case opCAS:
		if old.Revision != c.Expect {
			r.Status = failed
			return r
		}
	case opAppend:
		c.Value = append(old.Value[:len(old.Value):len(old.Value)], c.Value...)
	}
	s.Keys[c.Key] = record{c.Value, index}
	r.Revision = index
	return r
}

// snapshot is the content of a snapshot.
type snapshot struct {
	Index int    `json:"index"` // index of the last entry in the snapshot
	Store *store `json:"store"`
}

func (s *snapshot) encode() ([]byte, error) { return json.Marshal(s) }

func decodeSnapshot(data []byte) (snapshot, error) {
	s := snapshot{Store: newStore()}
	err := json.Unmarshal(data, &s)
	return s, err
}

// snapshotStart is how each encoded snapshot begins. No command contains it.
const snapshotStart = `{"index":`

// newestSnapshotIn returns the newest encoded snapshot that is a part of the data, or nil.
func newestSnapshotIn(all ...[]byte) (newest []byte) {
	last := 0
	for _, data := range all {
		for at := bytes.Index(data, []byte(snapshotStart)); at >= 0; at = bytes.Index(data, []byte(snapshotStart)) {
			var s snapshot
			decoder, length := json.NewDecoder(bytes.NewReader(data[at:])), 1
			if decoder.Decode(&s) == nil && s.Store != nil {
				if length = int(decoder.InputOffset()); s.Index > last {
					last, newest = s.Index, data[at:at+length]
				}
			}
			data = data[at+length:]
		}
	}
	return newest
}
