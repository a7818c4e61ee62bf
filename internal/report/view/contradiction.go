package view

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"whitewater/pkg/harness/load"
)

// Contradiction is the smallest part of the clients' history that no order of the operations explains.
type Contradiction struct {
	Unexplained int         `json:"unexplained"`       // id of the operation whose response is wrong
	Operations  []Operation `json:"operations"`        // by time
	Allowed     []string    `json:"allowed,omitempty"` // values that would have been right
	Sources     []Operation `json:"sources,omitempty"` // writes that wrote a value in Allowed and are not in Operations
	Why         string      `json:"why,omitempty"`     // what shows the kind of the failure
	Proof       []Operation `json:"proof,omitempty"`   // the operations that Why is about, unless Operations has them all
}

// ByEntry reports whether the unexplained operation is a write with a revision. A write returns no value, so the contradiction is then in
// the order of the log entries.
func (c Contradiction) ByEntry() bool {
	i := slices.IndexFunc(c.Operations, func(op Operation) bool { return op.ID == c.Unexplained })
	return i >= 0 && c.Operations[i].Kind.Write() && c.Operations[i].Revision != 0
}

// contradiction returns what the linearizability check has found; nil: nothing.
func (r *Run) contradiction() *Contradiction {
	failed := r.failed("linearizability")
	if failed == nil || len(failed.Operations) == 0 {
		return nil
	}
	c := *failed
	found := Contradiction{Unexplained: c.Operations[0], Operations: r.operationsOf(c), Allowed: c.Allowed}
	if found.Why = c.finding.Why; slices.ContainsFunc(c.finding.Proof, func(id int) bool { return !slices.Contains(c.Operations, id) }) {
		found.Proof = r.operationsOf(Check{Operations: c.finding.Proof})
	}
	appended := map[string]bool{}
	for _, op := range slices.Concat(found.Operations, found.Proof) {
		appended[op.Input] = op.Kind == load.Append
	}
	for _, ops := range [][]Operation{found.Operations, found.Proof} {
		for i, op := range ops {
			if op.Kind == load.Get && strings.Contains(op.Output, ";") {
				ops[i].Output = onlyTokens(op.Output, appended)
			}
		}
	}
	found.Sources = r.sources(found)
	return &found
}

// sources returns the writes of the allowed values, except those that are already in c.Operations.
func (r *Run) sources(c Contradiction) []Operation {
	var writes []Operation
	for _, op := range r.Operations {
		shown := slices.ContainsFunc(c.Operations, func(o Operation) bool { return o.ID == op.ID })
		if !shown && len(c.Operations) > 0 && op.Key == c.Operations[0].Key && op.Kind.Write() && slices.Contains(c.Allowed, strconv.Quote(op.Input)) {
			writes = append(writes, op)
		}
	}
	return writes
}

// onlyTokens shortens a value that was built by appends. It keeps each token for which telling[token] is true, and replaces each run of
// other tokens by "…".
func onlyTokens(value string, telling map[string]bool) string {
	text := ""
	for token := range strings.SplitAfterSeq(value, ";") {
		switch {
		case telling[token]:
			text += token
		case token != "" && !strings.HasSuffix(text, "…"):
			text += "…"
		}
	}
	return text
}

// Text says what the client did and what it was told, as in `read "b"`.
func (o Operation) Text() string {
	text := ""
	switch o.Kind {
	case load.Get:
		text = fmt.Sprintf("read %s", o.Key)
		if o.Outcome == load.OK && o.Found {
			text += fmt.Sprintf(": %q", o.Output)
		} else if o.Outcome == load.OK {
			text += ": no value"
		}
	case load.Put:
		text = fmt.Sprintf("wrote %s = %q", o.Key, o.Input)
	case load.Append:
		text = fmt.Sprintf("appended %q to %s", o.Input, o.Key)
	case load.CAS:
		expected := cmp.Or(o.Expected, "no change")
		text = fmt.Sprintf("wrote %s = %q if it had %s", o.Key, o.Input, expected)
		if o.NoSwap {
			text = fmt.Sprintf("did not write %s = %q: it expected %s", o.Key, o.Input, expected)
		}
		if o.NoSwap && o.Revision != 0 {
			text += fmt.Sprintf(", and found revision %d", o.Revision)
		}
	case load.Delete:
		text = fmt.Sprintf("deleted %s", o.Key)
	default:
		text = strings.TrimSpace(fmt.Sprintf("%s %s", o.Kind, cmp.Or(o.Transaction, o.Input)))
	}
	switch o.Outcome {
	case load.Unknown:
		text += ", without an answer"
	case load.Failed:
		text += ", which was refused"
	}
	return text
}
