package txn_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"whitewater/internal/check/checktest"
	"whitewater/internal/check/txn"
	"whitewater/internal/check/txn/txntest"
	"whitewater/pkg/harness/load"
)

var histories = flag.Uint64("txn.histories", 4000, "how many histories of each kind are compared with brute force")

// database executes transactions in every order. It knows nothing of dependencies: a transaction reads at its start and writes at its
// commit, and no other writer of its keys runs in between. One of unknown outcome may never start.
type database struct {
	ops        []load.Operation
	overlap    bool // snapshot isolation
	session    bool
	realTime   bool
	impossible map[moment]bool
}

// moment is a state of the database. The keys are 0 to 7, and the values of a key are below 256.
type moment struct {
	started, committed uint
	values             [8]string // of a register only the last
}

func keyOf(m load.Micro) int { return int(m.Key[0] - '0') }

func (d *database) completes(m moment) bool {
	done := true
	for i := range d.ops {
		done = done && (d.ops[i].Outcome != load.OK || m.committed&(1<<i) != 0)
	}
	if done || d.impossible[m] {
		return done
	}
	for i := range d.ops {
		next, bit := m, uint(1)<<i
		next.started |= bit
		switch {
		case m.committed&bit != 0 || d.ops[i].Outcome == load.Failed:
			continue
		case m.started&bit != 0:
			next.values, _ = execute(&d.ops[i], m.values)
			next.committed |= bit
		case !d.canStart(i, m):
			continue
		}
		if d.completes(next) {
			return true
		}
	}
	d.impossible[m] = true
	return false
}

func (d *database) canStart(i int, m moment) bool {
	o := &d.ops[i]
	for j := range d.ops {
		other := &d.ops[j]
		before := d.realTime && other.Return < o.Call || d.session && other.Client == o.Client && other.Call < o.Call
		if m.committed&(1<<j) == 0 && (before && other.Outcome == load.OK || m.started&(1<<j) != 0 && (!d.overlap || writeSet(o)&writeSet(other) != 0)) {
			return false
		}
	}
	_, fits := execute(o, m.values)
	return fits || o.Outcome != load.OK
}

func writeSet(o *load.Operation) (keys uint) {
	for _, m := range o.Micro {
		if m.Kind != load.MicroRead {
			keys |= 1 << keyOf(m)
		}
	}
	return keys
}

// execute returns the values after a transaction, and whether its reads fit.
func execute(o *load.Operation, values [8]string) (_ [8]string, fits bool) {
	fits = true
	for _, m := range o.Micro {
		var text []byte
		for _, element := range m.List {
			text = append(text, byte(element))
		}
		if m.Value != nil {
			text = append(text, byte(*m.Value))
		}
		switch v := &values[keyOf(m)]; m.Kind {
		case load.MicroRead:
			fits = fits && *v == string(text)
		case load.MicroWrite:
			*v = string(text)
		default:
			*v += string(text)
		}
	}
	return values, fits
}

// simulated returns a history of a database that is too weak for most models.
func simulated(kind txn.Kind) func(*rand.Rand) []load.Operation {
	return func(r *rand.Rand) []load.Operation {
		model := []txn.Model{txn.ReadUncommitted, txn.ReadCommitted, txn.SnapshotIsolation}[r.IntN(3)]
		ops := slices.Collect(txntest.Operations(txntest.Config{Kind: kind, Model: model, Seed: r.Uint64(), Txns: 6, Clients: 3, Keys: 3}))
		if r.IntN(5) == 0 {
			ops[r.IntN(len(ops))].Outcome = load.Unknown
		}
		return ops
	}
}

// staleReads returns a history in which each transaction reads some recent value of each register. It has few anomalies that show
// without an order of the writes. The first transaction writes all registers.
func staleReads(r *rand.Rand) []load.Operation {
	keys, free := 2+r.IntN(2), make([]int64, 2+r.IntN(4))
	written, ops := make([]int64, keys), make([]load.Operation, 4+r.IntN(5))
	for i := range ops {
		client, o := r.IntN(len(free)), &ops[i]
		*o = load.Operation{ID: i + 1, Client: strconv.Itoa(client), Outcome: load.OK, Call: max(free[client]+1, int64(i))}
		o.Return = o.Call + r.Int64N(8)
		if free[client] = o.Return; i > 0 && r.IntN(12) == 0 {
			o.Outcome = load.Unknown
		}
		for key := range written {
			does := r.IntN(12)
			if i > 0 && does < 5 {
				o.Micro = append(o.Micro, load.Micro{Kind: load.MicroRead, Key: strconv.Itoa(key), Value: new(max(1, written[key]-r.Int64N(3)))})
			}
			if i == 0 || does >= 4 && does < 9 {
				written[key]++
				o.Micro = append(o.Micro, load.Micro{Kind: load.MicroWrite, Key: strconv.Itoa(key), Value: new(written[key])})
			}
		}
	}
	return ops
}

// No history is accused wrongly. Of those that break a model, lists under serializability never pass, and of the others under 1 %.
func TestCheck_BruteForce(t *testing.T) {
	count := checktest.Seeds(*histories)
	for _, c := range []struct {
		name string
		txn.Options
		generate func(*rand.Rand) []load.Operation
	}{
		{"lists", txn.Options{Kind: txn.ListAppend}, simulated(txn.ListAppend)},
		{"registers", txn.Options{Kind: txn.RWRegister}, simulated(txn.RWRegister)},
		{"stale reads", txn.Options{Kind: txn.RWRegister}, staleReads},
		{"older values", txn.Options{Kind: txn.RWRegister, ForeignWrites: true}, staleReads},
		{"a known first value", txn.Options{Kind: txn.RWRegister, Initial: new(int64(1))}, staleReads},
	} {
		invalid, missed := map[txn.Model]uint64{}, map[txn.Model]uint64{}
		for seed := range count {
			ops, first := c.generate(rand.New(rand.NewPCG(seed, 1))), moment{}
			if c.ForeignWrites || c.Initial != nil { // the first transaction is left out of the history
				first.values, _ = execute(&ops[0], first.values)
				ops = ops[1:]
			}
			r := txn.Check(t.Context(), txn.FromOperations(ops), c.Options)
			for model, sound := range byBruteForce(ops, first) {
				accused := slices.Contains(r.RuledOut, model)
				if accused && sound || !accused && !sound && c.Kind == txn.ListAppend && strings.HasSuffix(string(model), "serializable") {
					t.Fatalf("%s, seed %d: %s is %v by brute force, but: %s\n%s", c.name, seed, model, sound, r.Summary, listing(ops))
				}
				if sound {
					continue
				}
				if invalid[model]++; !accused {
					missed[model]++
				}
			}
		}
		t.Logf("%s: invalid %v, missed %v", c.name, invalid, missed)
		for model := range byBruteForce(nil, moment{}) {
			if n := invalid[model]; 100*missed[model] >= n && !testing.Short() || n < count/20 || n > count*19/20 {
				t.Errorf("%s, %s: %d of %d histories are invalid, and %d of them pass", c.name, model, n, count, missed[model])
			}
		}
	}
	if testing.Short() {
		t.Skip("only in part")
	}
}

// byBruteForce says of each model whether it allows a history.
func byBruteForce(ops []load.Operation, first moment) map[txn.Model]bool {
	allows := map[txn.Model]bool{}
	for overlap, models := range [][]txn.Model{
		{txn.Serializable, "strong-session-serializable", txn.StrictSerializable},
		{txn.SnapshotIsolation, "strong-session-snapshot-isolation", "strong-snapshot-isolation"},
	} {
		for order, model := range models {
			if order == 0 || allows[models[order-1]] {
				allows[model] = (&database{ops, overlap == 1, order > 0, order > 1, map[moment]bool{}}).completes(first)
			} else {
				allows[model] = false
			}
		}
	}
	return allows
}

func listing(ops []load.Operation) string {
	var b strings.Builder
	for _, o := range ops {
		fmt.Fprintf(&b, "T%d, client %s, %d to %d, %s: %s\n", o.ID, o.Client, o.Call, o.Return, o.Outcome, o.Transaction())
	}
	return b.String()
}
