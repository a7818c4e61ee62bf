package ledger

import (
	"whitewater/pkg/harness/load"
)

// Ledger knows which acknowledged writes the last value of each key must account for. Its zero value is empty.
type Ledger struct{ keys map[string]*account }

type account struct {
	writes        []entry
	fresh         map[Session][]string // values that a session has read or written since its last write
	replaced      map[string]int       // by value: the id of a write whose session knew that value
	appends, puts bool
	deletes       bool
}

type entry struct {
	id    int
	value string
}

// Observe takes the operations of each session in their order.
func (l *Ledger) Observe(op load.Operation) {
	if op.Final {
		return
	}
	if l.keys == nil {
		l.keys = map[string]*account{}
	}
	a := l.keys[op.Key]
	if a == nil {
		a = &account{fresh: map[Session][]string{}, replaced: map[string]int{}}
		l.keys[op.Key] = a
	}
	switch s := SessionOf(&op); {
	case op.Kind == load.Delete:
		a.deletes = a.deletes || op.Outcome != load.Failed
	case IsRead(&op) && op.Found && !a.appends:
		a.fresh[s] = append(a.fresh[s], op.Output)
	case MayWrite(&op):
		a.appends, a.puts = a.appends || op.Kind == load.Append, a.puts || op.Kind != load.Append
		if op.Outcome != load.OK {
			return
		}
		if a.writes = append(a.writes, entry{op.ID, op.Input}); a.appends {
			return
		}
		for _, value := range a.fresh[s] {
			a.replaced[value] = op.ID
		}
		a.fresh[s] = append(a.fresh[s][:0], op.Input)
	}
}

// Writes returns how many writes of a key have been acknowledged.
func (l *Ledger) Writes(key string) int {
	a := l.keys[key]
	if a == nil {
		return 0
	}
	return len(a.writes)
}

// Missing returns the ids of the acknowledged writes that a read lacks. It lacks a put only if the key is absent, or has a value that the
// session of the put had read or written before. Any other value may be concurrent, and win.
func (l *Ledger) Missing(read load.Operation) (ids []int) {
	a := l.keys[read.Key]
	switch {
	case a == nil || a.appends && a.puts || a.deletes && (a.appends || !read.Found):
	case a.appends || !read.Found:
		has := TokensOf(read.Output)
		for _, w := range a.writes {
			if !has[w.value] {
				ids = append(ids, w.id)
			}
		}
	default:
		if id, found := a.replaced[read.Output]; found {
			ids = append(ids, id)
		}
	}
	return ids
}

// Settled reports whether reads of one key, one at each node, agree and lack nothing.
func (l *Ledger) Settled(reads []load.Operation) bool {
	return len(reads) > 0 && Dissent(reads) < 0 && len(l.Missing(reads[0])) == 0
}

// Dissent returns the position of a read that failed or differs from the first, or -1.
func Dissent(reads []load.Operation) int {
	for i, read := range reads {
		if read.Outcome != load.OK || read.Found != reads[0].Found || read.Output != reads[0].Output {
			return i
		}
	}
	return -1
}
