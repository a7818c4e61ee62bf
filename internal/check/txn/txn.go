package txn

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
)

// Kind is what the keys of a history are.
type Kind string

// The kinds, under the names of their workloads.
const (
	ListAppend Kind = "list-append"
	RWRegister Kind = "rw-register"
)

// Options say how a history is judged.
type Options struct {
	Kind   Kind
	Models []Model // all must hold; default: StrictSerializable
	// ForeignWrites means that registers may hold values that the history does not write, as Elle assumes. Their reads are then no
	// garbage reads. Such a value counts as older than the history; Result.Foreign counts the reads that put this in doubt.
	ForeignWrites bool
	// Initial is the value that each register has before the history, if that is known. Use it without ForeignWrites.
	Initial *int64
	// Title names the models in the summary of a pass; default: their own names.
	Title string
}

// Anomaly is one example of a kind of anomaly.
type Anomaly struct {
	Name  string       // such as "G1a" or "G-single-realtime"
	Text  string       // one sentence
	Txns  []int        // ids; for a cycle in its order, and then those that show an order of writes
	Cycle []check.Edge // nil: the anomaly is no cycle
	Count int          // how often it was met; 1 for a cycle
	// Premises explain the orders of writes that the texts of the cycle rely on.
	Premises []string
	Inferred bool // the cycle relies on such an order

	from strength
}

// Result is the judgement of a history.
type Result struct {
	Verdict   check.Verdict
	Summary   string    // one line; it names the strongest models
	Anomalies []Anomaly // those that Options.Models forbid, the gravest first
	Allowed   []Anomaly // the others
	RuledOut  []Model
	Strongest []Model // the strongest models that the history does not rule out
	Committed int     // transactions with the outcome OK
	Foreign   int     // see Options.ForeignWrites
	Partial   bool    // a G-nonadjacent may hide a G-single
}

// analysis is the state of one call of Check.
type analysis struct {
	*History
	Options
	graph     graph
	anomalies []Anomaly
	reads     int // that were judged
	foreign   int // reads of values that no transaction wrote, and that have no known place
	writes    []unordered
	updates   []bool        // by micro-operation: its transaction reads its register and then writes it
	older     map[Key]int64 // the value that a register has from before the history
	partial   bool
	doubt     string // why the history cannot pass

	effort                 effort
	consistent, unfinished []strength // the inferences that found no contradiction: at their end, or before it
}

func newAnalysis(h *History, o Options) *analysis {
	return &analysis{
		History: h, Options: o, graph: graph{nodes: int32(len(h.txns)), edges: make([]edge, 0, 2*len(h.ops)+4*len(h.txns))},
		updates: make([]bool, len(h.ops)), older: map[Key]int64{},
	}
}

// Check judges a history. The verdict is unknown if the context ends, if no read was committed, if a key got one value twice or
// changed without a write, or if it is too much work to infer the order of writes.
func Check(ctx context.Context, h *History, o Options) Result {
	return checkWith(ctx, h, o, effortFor(h))
}

func checkWith(ctx context.Context, h *History, o Options, e effort) Result {
	if o.Kind != ListAppend && o.Kind != RWRegister {
		return Result{Verdict: check.Unknown, Summary: fmt.Sprintf("unknown kind of history %q: choose %s or %s", o.Kind, ListAppend, RWRegister)}
	}
	if len(o.Models) == 0 {
		o.Models = []Model{StrictSerializable}
	}
	var promised []definition
	for _, m := range o.Models {
		d, err := define(m)
		if err != nil {
			return Result{Verdict: check.Unknown, Summary: err.Error()}
		}
		promised = append(promised, d)
	}
	a := newAnalysis(h, o)
	a.effort = e
	a.examineKeys(ctx)
	a.addOrders()
	a.findCycles(ctx)
	a.inferOrders(ctx)
	if err := ctx.Err(); err != nil {
		return Result{Verdict: check.Unknown, Summary: "not judged: " + err.Error()}
	}
	return a.result(promised)
}

// report counts an anomaly. It calls text only for the first with that name.
func (a *analysis) report(name string, from level, text func() string, txns ...int32) {
	for i := range a.anomalies {
		if a.anomalies[i].Name == name {
			a.anomalies[i].Count++
			return
		}
	}
	found := Anomaly{Name: name, Text: text(), Count: 1, from: strength{level: from}}
	for _, t := range txns {
		if id := a.txns[t].ID; !slices.Contains(found.Txns, id) {
			found.Txns = append(found.Txns, id)
		}
	}
	a.anomalies = append(a.anomalies, found)
}

func (a *analysis) result(promised []definition) Result {
	r := Result{Foreign: a.foreign, Partial: a.partial}
	for _, t := range a.txns {
		if t.Outcome == OK {
			r.Committed++
		}
	}
	slices.SortStableFunc(a.anomalies, func(x, y Anomaly) int {
		return cmp.Or(cmp.Compare(x.from.order, y.from.order), cmp.Compare(x.from.level, y.from.level))
	})
	var names []string
	for _, found := range a.anomalies {
		if slices.ContainsFunc(promised, func(d definition) bool { return d.covers(found.from) }) {
			r.Anomalies, names = append(r.Anomalies, found), append(names, found.Name)
		} else {
			r.Allowed = append(r.Allowed, found)
		}
	}
	r.RuledOut, r.Strongest = classify(a.anomalies)
	left := "the strongest not ruled out: " + cmp.Or(join(r.Strongest), "none")
	if len(a.unfinished) > 0 {
		left += ", though the order of the writes was not inferred to the end"
	}
	switch {
	case len(names) > 0:
		var broken []Model
		for _, d := range promised {
			if slices.Contains(r.RuledOut, d.name) {
				broken = append(broken, d.name)
			}
		}
		r.Verdict, r.Summary = check.Fail, fmt.Sprintf("not %s: found %s; %s", join(broken), join(names), left)
	case a.doubt != "":
		r.Verdict, r.Summary = check.Unknown, a.doubt
	case slices.ContainsFunc(promised, a.unsettled):
		r.Verdict, r.Summary = check.Unknown, "the order of the writes was not inferred to the end, because that is too much work: "+
			"use fewer transactions, fewer keys at a time, or list-append"
	case a.foreign > 0:
		r.Verdict, r.Summary = check.Unknown, "a register changed without a write: the history lacks writes, or the values are garbage"
	case a.reads == r.Foreign:
		r.Verdict, r.Summary = check.Unknown, "not observed: a committed transaction that reads what the history writes"
	default:
		r.Verdict, r.Summary = check.Pass, fmt.Sprintf("%s %s nothing that %s forbids; %s",
			plural.Count(r.Committed, "committed transaction"), plural.Agree(r.Committed, "shows", "show"), cmp.Or(a.Title, join(a.Models)), left)
	}
	if r.Foreign > 0 {
		r.Summary += fmt.Sprintf("; reads not fully judged because no transaction wrote their value: %d", r.Foreign)
	}
	return r
}
