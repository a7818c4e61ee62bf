package view

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/evidence/writegap"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// Limits on how much of the clients' history a Run keeps.
const (
	maxOperations = 100_000
	maxValueBytes = 2000 // longer values and error texts are shortened
)

// History reads all operations of a run's clients, and the time at which the clients began. All times are CLOCK_MONOTONIC nanoseconds.
func History(dir string) (operations []load.Operation, start int64, err error) {
	folder, result, err := open(dir)
	if err != nil {
		return nil, 0, err
	}
	err = runfolder.Each(folder, runfolder.HistoryFile, func(op load.Operation) { operations = append(operations, op) })
	return operations, result.Start, err
}

// sample keeps every n-th operation of a stream of any length, and at most maxOperations.
type sample struct {
	kept        []Operation
	seen, every int
}

func (s *sample) add(op Operation) {
	if s.seen++; (s.seen-1)%s.every != 0 {
		return
	}
	if len(s.kept) == maxOperations {
		for i := range maxOperations / 2 {
			s.kept[i] = s.kept[2*i]
		}
		s.kept, s.every = s.kept[:maxOperations/2], 2*s.every
	}
	s.kept = append(s.kept, op)
}

// operations reads the history of the clients. It keeps each operation that a check names, and a sample of the others.
func (r *reader) operations() {
	named := map[int]bool{}
	for _, c := range r.run.Checks {
		for _, id := range slices.Concat(c.Operations, c.finding.Proof) {
			named[id] = true
		}
	}
	r.run.Operations = []Operation{}
	answered, others := sample{every: 1}, sample{every: 1}
	lacksWriteGap := r.result.WriteGap == 0 // an earlier release may have judged the run
	var gaps writegap.Meter
	err := runfolder.Each(r.folder, runfolder.HistoryFile, func(op load.Operation) {
		if lacksWriteGap {
			gaps.Add(op)
		}
		switch {
		case op.Final:
		case op.Outcome == load.Failed:
			r.run.Refused++
		case op.Outcome == load.Unknown:
			r.run.Unanswered++
		}
		switch o := r.operation(op, named[op.ID]); {
		case named[op.ID]:
			r.run.Operations = append(r.run.Operations, o)
		case op.Outcome == load.OK:
			answered.add(o)
		default:
			others.add(o)
		}
	})
	if err != nil {
		r.run.missing("The history of the clients is missing: %v.", err)
	}
	if lacksWriteGap && err == nil {
		r.run.Figures.WriteGap = gaps.Longest(cmp.Or(r.result.End, r.course.At))
	}
	if others.every > 1 {
		r.run.missing("The charts show only 1 in %d of the operations that were not acknowledged.", others.every)
	}
	r.run.Sampled = answered.every
	r.run.Operations = slices.Concat(r.run.Operations, answered.kept, others.kept)
	if answered.every > 1 || others.every > 1 {
		r.addContext()
	}
	slices.SortFunc(r.run.Operations, func(a, b Operation) int { return cmp.Or(cmp.Compare(a.Call, b.Call), cmp.Compare(a.ID, b.ID)) })
	r.run.Operations = slices.CompactFunc(r.run.Operations, func(a, b Operation) bool { return a.ID == b.ID })
}

// addContext adds the writes that explain a contradiction, because a sample may lack them.
func (r *reader) addContext() {
	c := r.run.failed("linearizability")
	if c == nil || len(r.run.operationsOf(*c)) == 0 {
		return
	}
	wrong := unexplained(*c, r.run.operationsOf(*c))
	var newest *Operation
	err := runfolder.Each(r.folder, runfolder.HistoryFile, func(op load.Operation) {
		if op.Key != wrong.Key || !op.Kind.Write() {
			return
		}
		o := r.operation(op, false)
		if slices.Contains(c.Allowed, strconv.Quote(o.Input)) {
			r.run.Operations = append(r.run.Operations, o)
		}
		if precedes(o, wrong) && (newest == nil || o.Index > newest.Index) {
			newest = &o
		}
	})
	if err == nil && newest != nil { // the first pass has reported an error
		r.run.Operations = append(r.run.Operations, *newest)
	}
}

func (r *reader) operation(op load.Operation, named bool) Operation {
	o := Operation{
		ID: op.ID, Client: op.Client, Kind: op.Kind, Key: op.Key, Input: shorten(op.Input), Call: r.since(op.Call), Return: r.since(op.Ended()),
		Found: op.Found || op.Kind == load.Get && op.Output != "", NoSwap: op.Kind == load.CAS && op.Outcome == load.OK && !op.Swapped,
		Outcome: op.Outcome, Index: op.Index, Revision: op.Revision, Term: op.Term, Final: op.Final,
	}
	o.Transaction, o.Expected = shorten(op.Transaction()), expected(op)
	if named {
		o.Statements = shorten(strings.Join(op.Statements, "\n"))
		o.Output = shorten(op.Output)
	}
	if n := len(op.Attempts); n > 0 {
		o.Node, o.Error = op.Attempts[n-1].Node, shorten(op.Attempts[n-1].Err)
	}
	if op.Outcome == load.Unknown && len(op.Attempts) == 0 {
		o.Return = r.run.End
	}
	return o
}

// expected returns the condition of a compare-and-set.
func expected(op load.Operation) string {
	switch {
	case op.Kind != load.CAS:
		return ""
	case op.ExpectValue != "":
		return strconv.Quote(shorten(op.ExpectValue))
	case op.Expect != 0:
		return "revision " + strconv.FormatUint(op.Expect, 10)
	}
	return "no value"
}

// shorten keeps the end of a long value, where the last append is.
func shorten(value string) string {
	if len(value) <= maxValueBytes {
		return value
	}
	return "…" + value[len(value)-maxValueBytes:]
}
