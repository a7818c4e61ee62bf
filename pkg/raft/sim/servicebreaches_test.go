package sim

import (
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// withFaulty runs a plan with a faulty service.
func withFaulty(plan Plan, damage func(number int, m *faultyMachine)) func(*testing.T) *Failure {
	return withService(plan, func() Service { return faulty(damage) })
}

func withService(plan Plan, service func() Service) func(*testing.T) *Failure {
	return func(t *testing.T) *Failure {
		if err := plan.Validate(); err != nil {
			t.Fatal(err)
		}
		return Run(Options{Service: service()}, plan).Failure
	}
}

// serviceBreaches are faults of a service that make nodes differ or fail.
func serviceBreaches() []breach {
	applied := map[protocol.Index]bool{} // by the first node
	snapshots := func(p *Plan) { p.Tuning.SnapshotEntries, p.Tuning.SnapshotKeep = 5, -1 }
	restart := withFaults(Fault{At: 5 * time.Second, Kind: Kill, For: 100 * time.Millisecond})
	return []breach{
		{StateMachineSafety, "an entry has another effect on another node", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.effects = func() []Effect {
				all := slices.Clone(m.ledger.Effects())
				for i := range all {
					if applied[all[i].Index] {
						all[i].Answer = KeyExisted
					}
					applied[all[i].Index] = true
				}
				return all
			}
		}), []string{": entry ", " of session ", "on another node"}},
		{StateMachineSafety, "a node's state differs", withFaulty(quiet(), func(made int, m *faultyMachine) {
			if made == 1 {
				m.digest = func() uint64 { return m.ledger.Digest() + 1 }
			}
		}), []string{"after entry 16 the states of ", "n2", " differ"}},
		{StateMachineSafety, "a machine fails", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.apply = func(entries []protocol.Entry) error {
				if entries[0].Index > 3 {
					return errors.New("broken")
				}
				return m.own(entries)
			}
		}), []string{"n", ": apply entries 4 to ", "broken"}},
		{StorageRecovers, "a snapshot cannot be taken", withFaulty(quiet(snapshots), func(_ int, m *faultyMachine) {
			m.snapshot = func() (func(io.Writer) error, error) { return nil, errors.New("broken") }
		}), []string{"n", ": take a snapshot at 1.", "broken"}},
		{StorageRecovers, "a snapshot cannot be restored", withFaulty(quiet(snapshots, restart), func(_ int, m *faultyMachine) {
			m.restore = func(protocol.Position) error { return errors.New("broken") }
		}), []string{"n1: restore the snapshot at 1.", "broken"}},
		{StateMachineSafety, "sessions are left out of snapshots", withService(quiet(lossy, snapshots, restart), func() Service {
			return ledgers{forget: true}
		}), []string{"n", "entry "}},
		{NoPanic, "a machine panics", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.apply = func(entries []protocol.Entry) error { panic("broken") }
		}), []string{"broken", "servicebreaches_test.go"}},
		{LogMatching, "a panic names its property", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.apply = func(entries []protocol.Entry) error { panic("LogMatching: 1.3 follows 2.2") }
		}), []string{"1.3 follows 2.2"}},
	}
}

// sessionBreaches are services that execute an operation twice or never, or report another result.
func sessionBreaches() []breach {
	return []breach{
		{ExactlyOnce, "a repeated operation takes effect again", withFaulty(quiet(lossy), func(_ int, m *faultyMachine) {
			m.apply = func(entries []protocol.Entry) error { return applyTwice(m, entries) }
		}), []string{"n", ": operation ", " of session ", " took effect at ", " and at "}},
		{ExactlyOnce, "a session is forgotten", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.apply = func(entries []protocol.Entry) error {
				for _, e := range entries {
					if e.Index == 12 {
						clear(m.state.Sessions)
					}
					if err := m.own([]protocol.Entry{e}); err != nil {
						return err
					}
				}
				return nil
			}
		}), []string{"n", " refuses operation #", " of the live session "}},
		{Acknowledged, "an answer before the entry is applied", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.answer = func(op Operation, own Answer, ended bool) (Answer, bool) {
				if op.Kind == Open {
					return own, ended
				}
				return Answer{Outcome: Done}, true
			}
		}), []string{"n", " answers operation #", "which never took place"}},
		{Acknowledged, "a wrong answer", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.answer = func(_ Operation, own Answer, ended bool) (Answer, bool) {
				if own.Outcome == KeyExisted {
					own.Outcome = Done
				}
				return own, ended
			}
		}), []string{"n", " answers operation #", " otherwise than entry "}},
		{Linearizable, "reads are stale", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			var past map[string]string
			m.read = func(key string) Value { data, ok := past[key]; return Value{ok, data} }
			m.apply = func(entries []protocol.Entry) error {
				past = maps.Clone(m.state.Keys)
				return m.own(entries)
			}
		}), []string{"key k"}},
		{Linearizable, "an append is forgotten", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.apply = func(entries []protocol.Entry) error {
				err := m.own(entries)
				for key, data := range m.state.Keys {
					m.state.Keys[key] = data[:min(len(data), 12)]
				}
				return err
			}
		}), []string{"key k"}},
	}
}

// lossy loses messages, so that clients repeat their operations.
func lossy(p *Plan) { p.Network.Loss, p.Duration = 0.3, 50*time.Second }

// applyTwice executes each entry, even if it repeats an operation, like a machine without sessions.
func applyTwice(m *faultyMachine, entries []protocol.Entry) error {
	var effects []Effect // of all entries: the ledger keeps only those of its last call
	for _, e := range entries {
		var op Operation
		if e.Kind == protocol.EntryCommand {
			if err := json.Unmarshal(e.Data, &op); err != nil {
				return err
			}
		}
		if last, ok := m.state.Sessions[op.Session]; ok && last.Number == op.Number {
			m.state.Sessions[op.Session] = ledgerAnswer{Number: op.Number - 1}
		}
		if err := m.own([]protocol.Entry{e}); err != nil {
			return err
		}
		effects = append(effects, m.ledger.effects...)
	}
	m.ledger.effects = effects
	return nil
}

// endBreaches show after the faults, or only in a second run.
func endBreaches() []breach {
	return []breach{
		{Liveness, "no client gets an answer", withFaulty(quiet(idle), func(_ int, m *faultyMachine) {
			m.answer = func(Operation, Answer, bool) (Answer, bool) { return Answer{}, false }
		}), []string{"nothing commits within 12s although n", "state of the nodes:\nn1: ", " of term "}},
		{Convergence, "one operation is never answered", withFaulty(quiet(), func(_ int, m *faultyMachine) {
			m.answer = func(op Operation, own Answer, ended bool) (Answer, bool) {
				return own, ended && (op.Client != 1 || op.Number != 3)
			}
		}), []string{"n1: ", " of term ", "log ends at ", "c1 waits since ", " for #"}},
		{Calm, "leaders change", func(t *testing.T) *Failure {
			r := stage(t, quiet(idle), 4*time.Second)
			for i := range 3 {
				at := r.now + settleTime + time.Duration(1+i)*time.Second
				r.at(at, func() { r.faults.transfer(follower(r)) })
			}
			r.heal()
			return r.failure
		}, []string{"lost their leader ", " times in 6s although ", "stepped down once, because n"}},
		{Deterministic, "the second run differs", func(t *testing.T) *Failure {
			runs := uint64(0)
			service := faulty(func(_ int, m *faultyMachine) {
				m.digest = func() uint64 { return m.ledger.Digest() + runs }
			})
			begins := func(s Step) {
				if s.At == 0 && s.Node == "n1" {
					runs++
				}
			}
			totals := Campaign{Options: Options{Service: service, Trace: begins}, Seeds: 1, Twice: true, Draw: func(uint64) Plan { return quiet() }}.Run()
			if len(totals.Failures) == 0 {
				return nil
			}
			return totals.Failures[0].Failure
		}, []string{"two runs have digests"}},
	}
}
