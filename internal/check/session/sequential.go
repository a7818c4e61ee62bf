package session

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/ledger"
	"whitewater/pkg/harness/load"
)

// OneOrder returns the check "sequential". The full problem is NP-complete even with unique values (Gibbons and Korach 1997). The check
// looks for a cycle among the orders that the history forces, so it misses a violation that only trying orders of puts would show.
func OneOrder() check.Check {
	return check.Check{
		Name: check.PromiseSequential, Needs: "reads", From: check.Clients,
		Examine: sequential,
	}
}

// version is the state of a key after a write, or before all of them if write is nil.
type version struct {
	key   string
	write *load.Operation
}

// order is the graph of what must come before what. Its vertices are operations, and the moments at which versions end.
type order struct {
	graph
	ops  []*load.Operation // by vertex; nil for the end of a version
	ids  map[*load.Operation]int
	ends map[version]int
}

func vertexIn[K comparable](o *order, known map[K]int, name K, op *load.Operation) int {
	if _, found := known[name]; !found {
		known[name], o.ops, o.graph = len(o.ops), append(o.ops, op), append(o.graph, nil)
	}
	return known[name]
}

func (o *order) of(op *load.Operation) int { return vertexIn(o, o.ids, op, op) }
func (o *order) end(v version) int         { return vertexIn(o, o.ends, v, nil) }
func (o *order) link(from, to int)         { o.graph[from] = append(o.graph[from], to) }

func sequential(_ context.Context, r *check.Result) string {
	o := &order{ids: map[*load.Operation]int{}, ends: map[version]int{}}
	keys, longest := keysOf(r.Run.History), map[string]*load.Operation{}
	last, seen := map[ledger.Session]*load.Operation{}, map[[3]string]version{}
	for i := range r.Run.History {
		op := &r.Run.History[i]
		k, v := keys[op.Key], version{op.Key, op}
		switch {
		case k.tells(op):
			v.write = nil
			for part := range k.parts(op) {
				v.write = k.writes[part]
			}
			if v.write == nil && op.Found {
				continue // nobody wrote it, which the check "values" reports
			}
			r.Observed.Answer(op)
			if r.Judged++; v.write != nil {
				o.link(o.of(v.write), o.of(op))
			}
			if k.appends {
				longest[op.Key] = longer(r, longest[op.Key], op)
			}
		case ledger.MayWrite(op) && !k.ambiguous:
			o.link(o.end(version{key: op.Key}), o.of(op))
		default:
			continue
		}
		o.link(o.of(op), o.end(v))
		s := ledger.SessionOf(op)
		at := [3]string{s.Client, s.Node, op.Key}
		if last[s] != nil {
			o.link(o.of(last[s]), o.of(op))
		}
		if before, found := seen[at]; found && before != v && v.write != nil {
			o.link(o.end(before), o.of(v.write))
		}
		if op.Outcome == load.OK {
			last[s], seen[at] = op, v
		}
	}
	for _, name := range slices.Sorted(maps.Keys(longest)) {
		o.linkAppends(keys[name], longest[name])
	}
	o.report(r)
	return fmt.Sprintf("%s %s no order of the sessions", plural.Count(r.Judged, "read"), plural.Agree(r.Judged, "contradicts", "contradict"))
}

// longer returns the longer of two reads of an append-only key. The shorter must be its beginning.
func longer(r *check.Result, a, b *load.Operation) *load.Operation {
	if a == nil || strings.HasPrefix(b.Output, a.Output) {
		return b
	}
	if !strings.HasPrefix(a.Output, b.Output) {
		r.Fail(b.Return, check.LastNode(*b), "no order of the appends explains both %s and %s", describe(b), describe(a))
		r.Name(*b, *a)
	}
	return a
}

// linkAppends orders the appends to a key as its longest read shows them, and all others after them.
func (o *order) linkAppends(k *key, longest *load.Operation) {
	before, shown := version{key: longest.Key}, ledger.TokensOf(longest.Output)
	for token := range k.parts(longest) {
		if write := k.writes[token]; write != nil {
			o.link(o.end(before), o.of(write))
			before.write = write
		}
	}
	for _, token := range slices.Sorted(maps.Keys(k.writes)) {
		if !shown[token] {
			o.link(o.end(before), o.of(k.writes[token]))
		}
	}
}

// report fails the check with a short cycle, if there is one. Of a stretch of one session, it shows only the first and last operation.
func (o *order) report(r *check.Result) {
	var all, ops []*load.Operation
	for _, v := range o.cycle() {
		if o.ops[v] != nil {
			all = append(all, o.ops[v])
		}
	}
	if len(all) == 0 {
		return
	}
	latest := all[0]
	for i, op := range all {
		before, after := all[(i+len(all)-1)%len(all)], all[(i+1)%len(all)]
		if s := ledger.SessionOf(op); s != ledger.SessionOf(before) || s != ledger.SessionOf(after) || before.Call > op.Call || op.Call > after.Call {
			if ops = append(ops, op); op.Call > latest.Call {
				latest = op
			}
		}
	}
	r.Fail(latest.Ended(), check.LastNode(*latest), "%s fits into no order with %s", describe(latest), plural.Count(len(ops)-1, "other operation"))
	r.Name(*latest)
	r.Note("each of these must come before the next, and the last before the first:")
	for _, op := range ops {
		r.Name(*op)
		r.Note(r.Run.Offset(op.Call) + " " + describe(op))
	}
}
