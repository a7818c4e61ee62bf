package check

import (
	"cmp"
	"slices"
)

// Observed is what a check has looked at. The judge accepts a pass only if it covers the faults, which the zero value never does.
type Observed struct {
	What  string   `json:"what"`            // as in "reads"
	Nodes []string `json:"nodes,omitempty"` // sorted; none: the system as a whole
	From  int64    `json:"from"`            // the first observation
	To    int64    `json:"to"`              // the last
	Gaps  []Gap    `json:"gaps,omitempty"`

	Remedy string `json:"-"` // how the user can make the check look later; "": there is no advice
}

// Gap is a time in which a check should have seen a node, but could not.
type Gap struct {
	Node string `json:"node"`
	From int64  `json:"from"`
	To   int64  `json:"to"`
	Why  string `json:"why"`
}

// Add records an observation. Pass node = "" if it is about no single node.
func (o *Observed) Add(node string, when int64) {
	o.From, o.To = min(cmp.Or(o.From, when), when), max(o.To, when)
	if i, found := slices.BinarySearch(o.Nodes, node); !found && node != "" {
		o.Nodes = slices.Insert(o.Nodes, i, node)
	}
}
