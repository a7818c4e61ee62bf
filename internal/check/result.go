package check

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/pkg/harness/load"
)

// maxEvidence bounds the evidence of one finding. A broken cluster can fail a check thousands of times.
const maxEvidence = 20

// maxOperations bounds the operations that one finding names.
const maxOperations = 1000

// Result collects what one check observes. These rules give the verdict, in this order: fail after any failure; unknown if anything was
// unknown; not observed if the load has no operations for the check; unknown if nothing was judged; else pass.
type Result struct {
	Run      *Run
	Judged   int      // observations judged so far
	Observed Observed // when and where they were made
	Idle     bool     // the load has no operations for this check
	Allowed  []string // values that the first named operation could have returned
	Cycle    *Cycle   // transactions that no order explains

	failures int
	first    Finding  // the earliest failure
	evidence []string // lines that describe the failures
	nodes    []string // with a failure
	named    []int    // ids of the operations that show a failure
	unknowns []string
	notes    []string
	measured string
	losses   map[int]loss // by the id of the write

	lastIsFirst bool // the failure that was reported last is the earliest
}

// Fail reports that the property was broken. Pass when = 0 if the failure has no single moment, and node = "" if it has no single node.
func (r *Result) Fail(when int64, node, format string, args ...any) {
	r.FailAs("", when, node, format, args...)
}

// FailAs is like Fail, for a failure of a known kind.
func (r *Result) FailAs(kind string, when int64, node, format string, args ...any) {
	f, start := Finding{Kind: kind, When: when, Node: node, What: fmt.Sprintf(format, args...)}, ""
	if when != 0 {
		start, f.What = r.Run.Offset(when)+" ", fmt.Sprintf("%s (%s)", f.What, r.Run.ActiveFaults(when))
	}
	if kind != "" {
		start += kind + ": "
	}
	f.Summary = start + f.What
	r.add(f)
}

// Name records operations that show a failure. Their ids appear in Finding.Operations.
func (r *Result) Name(ops ...load.Operation) {
	for _, op := range ops {
		if len(r.named) < maxOperations && !slices.Contains(r.named, op.ID) {
			r.named = append(r.named, op.ID)
		}
	}
}

// FailWith is like Fail, for a text that already says when and during which faults.
func (r *Result) FailWith(when int64, node, text string) {
	r.add(Finding{When: when, Node: node, Summary: text})
}

func (r *Result) add(f Finding) {
	r.blame(f.Node)
	r.failures++
	if r.lastIsFirst = r.failures == 1 || f.When != 0 && (r.first.When == 0 || f.When < r.first.When); r.lastIsFirst {
		r.first = f
	}
	if r.failures <= maxEvidence {
		r.evidence = append(r.evidence, f.Summary)
	}
}

func (r *Result) blame(node string) { r.nodes = WithNode(r.nodes, node) }

// WithNode adds a node to a sorted list that lacks it. "" is no node.
func WithNode(nodes []string, node string) []string {
	if i, found := slices.BinarySearch(nodes, node); !found && node != "" {
		return slices.Insert(nodes, i, node)
	}
	return nodes
}

// Unknown gives a reason why the check cannot pass. If the check also finds a failure, the verdict is still Fail.
func (r *Result) Unknown(format string, args ...any) {
	r.unknowns = append(r.unknowns, fmt.Sprintf(format, args...))
}

// NotObserved is like Unknown, for missing evidence: the system does not show it, or it was not recorded.
func (r *Result) NotObserved(format string, args ...any) {
	r.Unknown("not observed: "+format, args...)
}

// finding concludes the check. summary is the text of a pass.
func (r *Result) finding(c Check, summary string) Finding {
	r.reportLosses()
	f := Finding{Check: c.Name, Verdict: Pass, Summary: summary, Notes: r.notes, Observed: r.Observed}
	switch {
	case r.failures > 0 || len(r.losses) > 0:
		f = r.first
		f.Check, f.Verdict, f.Count, f.Operations, f.Allowed = c.Name, Fail, cmp.Or(len(r.losses), r.failures), r.named, r.Allowed
		f.Cycle, f.Nodes, f.Property = r.Cycle, r.nodes, c.Property
		f.Evidence = append([]string{"broken: " + c.Property}, r.evidence...)
		if more := r.failures - maxEvidence; more > 0 {
			f.Evidence = append(f.Evidence, fmt.Sprintf("and %d more", more))
		}
	case len(r.unknowns) > 0:
		f.Verdict, f.Summary, f.Evidence = Unknown, r.unknowns[0], r.unknowns
	case r.lacksClients(c):
		f.Verdict = NotObserved
		f.Summary = NoClients
	case r.Idle:
		f.Verdict, f.Summary = NotObserved, "the load has no operations that show "+c.Needs
	case r.Judged == 0:
		f.Verdict, f.Summary = Unknown, "not observed: "+c.Needs
	default:
		f.Measured = r.measured
	}
	return f
}

// lacksClients reports whether a check of the nodes' logs had nothing to judge in a run without clients. An idle cluster need not append
// or commit anything.
func (r *Result) lacksClients(c Check) bool {
	readsLogs := c.From&(EventLog|Applied) != 0
	return readsLogs && r.Judged == 0 && r.Run.Missing&Clients != 0
}

// Note adds lines to the evidence of a failure.
func (r *Result) Note(lines ...string) { r.evidence = append(r.evidence, lines...) }

// Remark reports something that the reader of a pass should know. It does not change the verdict.
func (r *Result) Remark(format string, args ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, args...))
}

// Measure reports the figure that the check has compared with a limit, beside that limit. Only a pass shows it.
func (r *Result) Measure(format string, args ...any) { r.measured = fmt.Sprintf(format, args...) }

// LastNode returns the node that the operation's last attempt was sent to.
func LastNode(op load.Operation) string {
	if len(op.Attempts) == 0 {
		return ""
	}
	return op.Attempts[len(op.Attempts)-1].Node
}
