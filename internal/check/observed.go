package check

import (
	"cmp"

	"whitewater/pkg/harness/load"
)

// Observed is what a check has looked at. The judge accepts a pass only if it covers the faults, which the zero value never does.
type Observed struct {
	What  string   `json:"what"`            // as in "reads"
	Nodes []string `json:"nodes,omitempty"` // sorted; none: the system as a whole
	From  int64    `json:"from"`            // the first observation
	To    int64    `json:"to"`              // the last
	Gaps  []Gap    `json:"gaps,omitempty"`

	// Bounded means that the promise is only about certain faults, which the check has chosen itself. It need not cover the others.
	Bounded bool `json:"bounded,omitempty"`

	Remedy string `json:"-"` // how the user can make the check look later; "": there is no advice
}

// Gap is a time in which a check should have seen a node, but could not.
type Gap struct {
	Node string `json:"node"` // "": all
	From int64  `json:"from"`
	To   int64  `json:"to"`
	Why  string `json:"why"`
}

// Add records an observation. Pass node = "" if it is about no single node.
func (o *Observed) Add(node string, when int64) {
	o.From, o.To = min(cmp.Or(o.From, when), when), max(o.To, when)
	o.Nodes = WithNode(o.Nodes, node)
}

// Answer records that the answer to an operation was judged. It may show a state as old as its last request.
func (o *Observed) Answer(op *load.Operation) {
	if n := len(op.Attempts); n > 0 {
		o.Add(op.Attempts[n-1].Node, max(op.Call, op.Attempts[n-1].Call))
	} else {
		o.Add("", op.Call)
	}
}

// Answers records the successful operations whose answers were judged.
func (o *Observed) Answers(history []load.Operation, judged func(*load.Operation) bool) {
	for i := range history {
		if op := &history[i]; op.Outcome == load.OK && judged(op) {
			o.Answer(op)
		}
	}
}
