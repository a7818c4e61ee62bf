package view

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
)

// Cycle is a ring of transactions that no order explains.
type Cycle struct {
	Anomaly string // such as "G-single"
	Steps   []Step // each must come before the next, and the last before the first
}

// Step is a transaction of a Cycle, and the edge that leaves it.
type Step struct {
	Title      string   // as in "T7, client c1.1"
	Micro      []string // as in "append x 3"
	Statements string   // one in each line
	Kind, Key  string   // of the edge
	Why        string   // one sentence
}

// Cycle returns the cycle of a failed check, or nil.
func (r *Run) Cycle() *Cycle {
	i := slices.IndexFunc(r.Checks, func(c Check) bool { return c.Cycle != nil })
	if i < 0 {
		return nil
	}
	c := &Cycle{Anomaly: r.Checks[i].Cycle.Anomaly}
	for _, edge := range r.Checks[i].Cycle.Edges {
		c.Steps = append(c.Steps, r.step(edge))
	}
	return c
}

func (r *Run) step(edge check.Edge) Step {
	s := Step{Title: fmt.Sprintf("T%d", edge.From), Kind: edge.Kind, Key: edge.Key, Why: edge.Text}
	if i := slices.IndexFunc(r.Operations, func(op Operation) bool { return op.ID == edge.From }); i >= 0 {
		op := r.Operations[i]
		s.Title, s.Micro, s.Statements = s.Title+", client "+op.Client, strings.Split(op.Transaction, ", "), op.Statements
	}
	return s
}
