package check

import (
	"fmt"
	"slices"

	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/observe"
)

// maxEvidence bounds the evidence of one finding. A broken cluster can fail a check thousands of times.
const maxEvidence = 20

// maxOperations bounds the operations that one finding names.
const maxOperations = 1000

// result collects what one check observes. These rules give the verdict, in this order: fail after any failure; unknown if anything was
// unknown; not observed if the load has no operations for the check; unknown if nothing was judged; else pass.
type result struct {
	run      *Run
	judged   int // observations judged so far
	failures int
	first    Finding  // the earliest failure
	evidence []string // lines that describe the failures
	named    []int    // ids of the operations that show a failure
	allowed  []string // values that the operation named[0] could have returned
	unknowns []string
	idle     bool // the load has no operations for this check
}

// fail reports that the property was broken. Pass when = 0 if the failure has no single moment, and node = "" if it has no single node.
func (r *result) fail(when int64, node, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if when != 0 {
		text = fmt.Sprintf("%s %s (%s)", r.run.offset(when), text, r.run.activeFaults(when))
	}
	r.addFailure(when, node, text)
}

// name records operations that show a failure. Their ids appear in Finding.Operations.
func (r *result) name(ops ...load.Operation) {
	for _, op := range ops {
		if len(r.named) < maxOperations && !slices.Contains(r.named, op.ID) {
			r.named = append(r.named, op.ID)
		}
	}
}

// failEvent reports a failure, with the event e as its evidence.
func (r *result) failEvent(e observe.Event, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	r.addFailure(e.Mono, e.Node, fmt.Sprintf("%s %s (%s; %s)", r.run.offset(e.Mono), text, source(&e), r.run.activeFaults(e.Mono)))
}

func (r *result) addFailure(when int64, node, text string) {
	r.failures++
	if r.failures == 1 || when != 0 && (r.first.When == 0 || when < r.first.When) {
		r.first = Finding{When: when, Node: node, Summary: text}
	}
	if r.failures <= maxEvidence {
		r.evidence = append(r.evidence, text)
	}
}

// source names an event, so that a reader finds it in the node's event log.
func source(e *observe.Event) string {
	return fmt.Sprintf("%s event %d of incarnation %s", e.Event, e.Seq, e.Inc)
}

// unknown gives a reason why the check cannot pass. If the check also finds a failure, the verdict is still Fail.
func (r *result) unknown(format string, args ...any) {
	r.unknowns = append(r.unknowns, fmt.Sprintf(format, args...))
}

// notObserved is like unknown, for missing evidence: the system does not show it, or it was not recorded.
func (r *result) notObserved(format string, args ...any) {
	r.unknown("not observed: "+format, args...)
}

// needEvents reports nodes without events as not observed.
func (r *result) needEvents() {
	for _, node := range r.run.Nodes {
		if len(r.run.Events[node]) == 0 {
			r.notObserved("events of %s", node)
		}
	}
}

// needWitness reports whether the run has the report of the proxy's witness. If not, the check has nothing to judge.
func (r *result) needWitness() bool {
	if r.run.Witness == nil {
		r.notObserved("the report of the proxy's witness, which is off or did not respond")
	}
	return r.run.Witness != nil
}

// finding concludes the check. summary is the text of a pass.
func (r *result) finding(c Check, summary string) Finding {
	f := Finding{Check: c.Name, Verdict: Pass, Summary: summary}
	switch {
	case r.failures > 0:
		f = r.first
		f.Check, f.Verdict, f.Operations, f.Allowed = c.Name, Fail, r.named, r.allowed
		f.Evidence = append([]string{"broken: " + c.Property}, r.evidence...)
		if more := r.failures - maxEvidence; more > 0 {
			f.Evidence = append(f.Evidence, fmt.Sprintf("and %d more", more))
		}
	case len(r.unknowns) > 0:
		f.Verdict, f.Summary, f.Evidence = Unknown, r.unknowns[0], r.unknowns
	case r.idle:
		f.Verdict, f.Summary = NotObserved, "the load has no operations that show "+c.needs
	case r.judged == 0:
		f.Verdict, f.Summary = Unknown, "not observed: "+c.needs
	}
	return f
}
