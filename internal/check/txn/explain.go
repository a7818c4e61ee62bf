package txn

import (
	"fmt"
	"strings"

	"whitewater/internal/check"
)

// shownElements is how many elements of a list a sentence shows.
const shownElements = 8

// who returns the name of a transaction.
func (h *History) who(txn int32) string { return fmt.Sprintf("T%d", h.txns[txn].ID) }

// did describes a micro-operation, as in "appended 3 to key x".
func (a *analysis) did(i int32) string {
	o := a.ops[i]
	switch key := a.names[o.key]; {
	case o.kind == write && a.Kind == ListAppend:
		return fmt.Sprintf("appended %d to key %s", o.value, key)
	case o.kind == write:
		return fmt.Sprintf("wrote %d to key %s", o.value, key)
	case o.kind == readValue:
		return fmt.Sprintf("read key %s as %d", key, o.value)
	case a.Kind == RWRegister:
		return fmt.Sprintf("read key %s as unset", key)
	case len(a.list(o)) > shownElements:
		list := a.list(o)
		return fmt.Sprintf("read key %s as [… %s", key, fmt.Sprint(list[len(list)-shownElements:])[1:])
	default:
		return fmt.Sprintf("read key %s as %v", key, a.list(o))
	}
}

// explain puts a cycle into words.
func (a *analysis) explain(c class, o order, cycle []edge) Anomaly {
	found := Anomaly{Name: c.String() + o.suffix(), Count: 1, from: strength{c.level(), o}}
	var names []string
	for _, e := range cycle {
		found.Txns, found.Cycle = append(found.Txns, a.txns[e.from].ID), append(found.Cycle, a.explainEdge(e))
		names = append(names, a.who(e.from))
	}
	found.Text = fmt.Sprintf("Each of %s must come before the next, and the last before the first.", join(names))
	return found
}

func (a *analysis) explainEdge(e edge) check.Edge {
	from, to := a.who(e.from), a.who(e.to)
	told := check.Edge{From: a.txns[e.from].ID, To: a.txns[e.to].ID}
	switch {
	case e.kind == precedes && e.order == processOrder:
		told.Kind, told.Text = "process", fmt.Sprintf("One client ran %s and then %s.", from, to)
		return told
	case e.kind == precedes:
		told.Kind, told.Text = "realtime", fmt.Sprintf("%s was acknowledged before %s began.", from, to)
		return told
	}
	told.Key = a.names[a.ops[e.fromOp].key]
	cause, value := from+" "+a.did(e.fromOp), a.ops[e.toOp].value
	switch {
	case e.kind == wr:
		told.Kind, told.Text = "wr", fmt.Sprintf("%s, and %s saw that: it %s.", cause, to, a.did(e.toOp))
	case e.kind != rw && a.Kind == RWRegister:
		told.Kind, told.Text = "ww", fmt.Sprintf("%s, and %s wrote %d after that.", cause, to, value)
	case e.kind != rw:
		told.Kind, told.Text = "ww", fmt.Sprintf("%s, and %s appended %d after that.", cause, to, value)
	case a.Kind == ListAppend:
		told.Kind, told.Text = "rw", fmt.Sprintf("%s, without the %d that %s appended.", cause, value, to)
	default:
		why := [...]string{"", " by the order of a client's transactions", " by the order in real time"}[e.order]
		if read := a.ops[e.fromOp]; a.foundOlder(read) {
			why = fmt.Sprintf(": the %d is older than the history, as no transaction wrote it", read.value)
		}
		told.Kind, told.Text = "rw", fmt.Sprintf("%s, and missed the %d that %s wrote, which is later%s.", cause, value, to, why)
	}
	return told
}

func join[S ~string](words []S) string {
	texts := make([]string, len(words))
	for i, word := range words {
		texts[i] = string(word)
	}
	return strings.Join(texts, ", ")
}
