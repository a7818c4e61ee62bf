package kv

import (
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc64"
	"io"
	"strconv"
	"time"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/sim"
)

// In the simulator, clients never exceed a limit and sessions never expire.
const (
	simulatedTTL   = 24 * time.Hour
	simulatedLimit = 1 << 24 // of bytes in a value, and of sessions
)

// simulated runs the key-value service in the simulator, without HTTP.
type simulated struct{}

func (simulated) NewMachine() sim.Machine {
	return &simulatedMachine{machine: NewMachine(), waiting: map[uint64]attempt{}}
}

// simulatedMachine is the state machine of one node, with the writes that wait for it.
type simulatedMachine struct {
	machine *Machine
	waiting map[uint64]attempt // by session: the last write that this node accepted
	effects []sim.Effect
	scratch []byte
	digest  uint64
	digests bool // digest is up to date
}

// attempt is a write that a client has sent to this node.
type attempt struct {
	*proposal
	operation sim.Operation
}

// acceptor is a Replica that can only propose.
type acceptor struct {
	Replica
	propose func(command []byte) (protocol.Position, error)
}

func (a acceptor) Propose(command []byte) (protocol.Position, error) { return a.propose(command) }

// Write proposes an operation like Service. If it repeats the session's write in flight, both get the same answer. Another
// write of the session is rejected: Service would let it wait longer than a client does.
func (m *simulatedMachine) Write(o sim.Operation, now time.Time, propose func([]byte) (protocol.Position, error)) (func() (sim.Answer, bool), error) {
	c, err := simulatedCommand(o, now)
	if err != nil {
		return nil, err
	}
	made, earlier, err := m.machine.proposals.try(acceptor{propose: propose}, c.Session, c.Encode())
	if err != nil {
		return nil, err
	}
	a := attempt{made, o}
	if earlier != nil {
		if a = m.waiting[c.Session]; a.proposal != earlier || a.operation != o {
			return nil, errInFlight
		}
	}
	if c.Session != 0 {
		m.waiting[c.Session] = a
	}
	return a.poll, nil
}

// simulatedCommand returns the command for an operation.
func simulatedCommand(o sim.Operation, now time.Time) (Command, error) {
	c := Command{Time: uint64(max(0, now.UnixMilli()))}
	if o.Kind == sim.Open {
		c.Op, c.Limit, c.TTL = OpCreateSession, simulatedLimit, uint64(simulatedTTL.Milliseconds())
		return c, nil
	}
	var err error
	if c.Session, err = strconv.ParseUint(o.Session, 10, 64); err != nil {
		return c, fmt.Errorf("session of %+v: %w", o, err)
	}
	c.Sequence, c.Key, c.Value = o.Number, []byte(o.Key), []byte(o.Value)
	switch o.Kind {
	case sim.Put:
		c.Op = OpPut
	case sim.Append:
		c.Op, c.Limit = OpAppend, simulatedLimit
	case sim.Create:
		c.Op, c.Condition = OpPut, IfAbsent
	case sim.Delete:
		c.Op, c.Value = OpDelete, nil
	default:
		return c, fmt.Errorf("operation %q is not a write", o.Kind)
	}
	return c, c.check()
}

// poll returns the answer if there is one.
func (a attempt) poll() (sim.Answer, bool) {
	select {
	case <-a.done:
	default:
		return sim.Answer{}, false
	}
	if a.err != nil {
		return sim.Answer{Outcome: sim.Unknown, Reason: a.err.Error()}, true
	}
	answer := sim.Answer{Outcome: outcome(a.result)}
	switch {
	case answer.Outcome == sim.Unknown || answer.Outcome == sim.Refused:
		answer.Reason = fmt.Sprintf("verdict %d", a.result.Verdict)
	case a.operation.Kind == sim.Open:
		answer.Session = strconv.FormatUint(uint64(a.result.Position.Index), 10)
	}
	return answer, true
}

// outcome translates a result into the answer that a client gets.
func outcome(r Result) sim.Outcome {
	switch r.Verdict {
	case Done:
		return sim.Done
	case ConditionFailed:
		return sim.KeyExisted
	case SequenceTooOld:
		return sim.Unknown
	}
	return sim.Refused
}

// Apply applies entries and records their effects.
func (m *simulatedMachine) Apply(ctx context.Context, entries []protocol.Entry) error {
	m.changed()
	if err := m.machine.Apply(ctx, entries); err != nil {
		return err
	}
	for i, e := range entries {
		if e.Kind != protocol.EntryCommand {
			continue
		}
		c, err := decodeCommand(e.Data)
		if err != nil {
			return err
		}
		if c.Session == 0 {
			continue
		}
		result := m.machine.results[i]
		effect := sim.Effect{Index: e.Index, Client: strconv.FormatUint(c.Session, 10), Number: c.Sequence, Answer: outcome(result)}
		// A write with a failed condition, and the deletion of a missing key, also count as executed.
		effect.TookPlace = !result.Replayed && (effect.Answer == sim.Done || effect.Answer == sim.KeyExisted)
		m.effects = append(m.effects, effect)
	}
	return nil
}

func (m *simulatedMachine) changed() { m.effects, m.digests = m.effects[:0], false }

func (m *simulatedMachine) Effects() []sim.Effect { return m.effects }

func (m *simulatedMachine) Snapshot() (func(io.Writer) error, error) { return m.machine.Snapshot() }

func (m *simulatedMachine) Restore(ctx context.Context, at protocol.Position, snapshot io.Reader) error {
	m.changed()
	return m.machine.Restore(ctx, at, snapshot)
}

func (m *simulatedMachine) Read(key string) sim.Value {
	item, present, _ := m.machine.Get(key)
	return sim.Value{Present: present, Data: string(item.Value)}
}

// LeadershipChanged resolves writes like Service.LeadershipChanged.
func (m *simulatedMachine) LeadershipChanged(term protocol.Term, leading bool, commit protocol.Index) {
	m.machine.proposals.lost(term, leading, commit)
}

// digestTable has the polynomial for which crc64 is fastest.
var digestTable = crc64.MakeTable(crc64.ECMA)

// Digest returns a checksum of the whole state.
func (m *simulatedMachine) Digest() uint64 {
	if m.digests {
		return m.digest
	}
	s, b := &m.machine.state, m.scratch[:0]
	number := func(numbers ...uint64) {
		for _, n := range numbers {
			b = binary.AppendUvarint(b, n)
		}
	}
	number(uint64(s.applied.Term), uint64(s.applied.Index), s.now, uint64(s.keys.count), uint64(s.sessions.byID.Len()))
	s.keys.ascend("", func(key []byte, r record) bool {
		number(uint64(r.revision), uint64(len(key)), uint64(len(r.value)))
		b = append(append(b, key...), r.value...)
		return true
	})
	s.sessions.byID.Scan(func(id uint64, r session) bool {
		number(id, r.ttl, r.deadline, r.last)
		if r.last > 0 {
			number(uint64(r.result.Verdict), uint64(r.result.Position.Term), uint64(r.result.Position.Index), uint64(r.result.Revision))
			b = append(b, r.digest[:]...)
		}
		return true
	})
	m.scratch, m.digest, m.digests = b, crc64.Checksum(b, digestTable), true
	return m.digest
}
