package set

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Shared returns the check "set". An element of unknown outcome may be in a node's final read or not, because the final reads wait only
// for the acknowledged ones.
func Shared() check.Check {
	return check.Check{
		Name: "set", Needs: "acknowledged elements", From: check.Clients, Examine: examine,
	}
}

// run is the adds and reads of a run.
type run struct {
	ops      []Op
	recorded []*load.Operation // by index of ops
	numbers  map[string]int32
	texts    []string                  // by element
	adds     map[int32]*load.Operation // by element
	finals   []string                  // nodes
}

func examine(_ context.Context, r *check.Result) string {
	s := &run{numbers: map[string]int32{}, adds: map[int32]*load.Operation{}}
	for i := range r.Run.History {
		op := &r.Run.History[i]
		if s.add(op); op.Kind == load.Add && op.Outcome == load.OK {
			r.Judged++
		}
	}
	for _, node := range r.Run.Nodes {
		if !slices.Contains(s.finals, node) {
			r.Unknown("the set was not read at %s in the end", node)
		}
	}
	r.Observed.Answers(r.Run.History, func(op *load.Operation) bool { return op.Kind == load.Read })
	found := Check(s.ops, Options{})
	for _, e := range found.Unexpected {
		s.reportUnexpected(r, e)
	}
	for _, m := range found.Lost {
		var nodes []string
		add, seen := *s.recorded[m.Known], int64(load.Forever)
		for _, i := range m.Reads {
			nodes, seen = append(nodes, check.LastNode(*s.recorded[i])), min(seen, s.recorded[i].Return)
		}
		kind := check.KindLostWrite
		if slices.ContainsFunc(s.finals, func(node string) bool { return !slices.Contains(nodes, node) }) {
			kind = check.KindReplicasDiffer
		}
		r.LoseAs(kind, "", add, seen, "%s acknowledged the element %s, but in the end it is missing at %s", check.LastNode(add), add.Input, strings.Join(nodes, ", "))
	}
	nodes := plural.Agree(len(s.finals), "", "each of ") + plural.Count(len(s.finals), "node")
	return fmt.Sprintf("%s has all of %s", nodes, plural.Count(r.Judged, "acknowledged element"))
}

func (s *run) add(op *load.Operation) {
	converted := Op{Read: op.Kind == load.Read, Outcome: op.Outcome, Call: op.Call, Return: op.Return}
	switch {
	case op.Kind == load.Add:
		converted.Elements = []int32{s.number(op.Input)}
		s.adds[converted.Elements[0]] = op
	case op.Kind != load.Read || op.Outcome != load.OK:
		return
	default:
		for text := range strings.FieldsSeq(op.Output) {
			converted.Elements = append(converted.Elements, s.number(text))
		}
		if op.Final { // it follows all adds
			converted.Final, converted.Call, s.finals = true, load.Forever, append(s.finals, check.LastNode(*op))
		}
	}
	s.ops, s.recorded = append(s.ops, converted), append(s.recorded, op)
}

func (s *run) number(text string) int32 {
	n, known := s.numbers[text]
	if !known {
		n, s.texts = int32(len(s.texts)), append(s.texts, text)
		s.numbers[text] = n
	}
	return n
}

func (s *run) reportUnexpected(r *check.Result, e Element) {
	read, text := s.recorded[e.Read], s.texts[e.Value]
	switch add, node := s.adds[e.Value], check.LastNode(*read); {
	case add == nil:
		r.Fail(read.Return, node, "%s has the element %s, which no client added", node, text)
		r.Classify(check.KindUnwrittenValue, "")
	case add.Outcome == load.Failed:
		r.Fail(read.Return, node, "%s has the element %s, although %s refused it at %s", node, text, check.LastNode(*add), r.Run.Offset(add.Return))
		r.Classify(check.KindRefusedWrite, "")
	default:
		r.Fail(read.Return, node, "%s has the element %s, although no client added it before %s", node, text, r.Run.Offset(add.Call))
		r.Classify(check.KindUnwrittenValue, "")
	}
}
