package page

import (
	"slices"

	"whitewater/internal/report/view"
)

// sequenceDrawing has a column for each node and a row for each request. Places are percentages of the width, so it fits any screen.
type sequenceDrawing struct {
	Columns []sequenceColumn
	Rows    []sequenceRow
}

type sequenceColumn struct {
	Name string
	X, Y int
}

// sequenceRow is a request, or else the beginning of a fault.
type sequenceRow struct {
	*view.Request
	Caller, Halfway, Callee int
	Began                   *view.Fault
}

// drawSequence also shows the faults that began among the requests and hit their nodes as a whole, and always those of "also".
func drawSequence(run *view.Run, requests []view.Request, also ...*view.Fault) (d sequenceDrawing) {
	var nodes []string
	for _, q := range requests {
		for _, node := range []string{q.From, q.To} {
			if !slices.Contains(nodes, node) {
				nodes = append(nodes, node)
			}
		}
	}
	x := func(node string) int { return (100*slices.Index(nodes, node) + 50) / len(nodes) }
	for i, node := range nodes {
		d.Columns = append(d.Columns, sequenceColumn{node, x(node), 28 - 14*(i%2)})
	}
	for _, q := range requests {
		d.Rows = append(d.Rows, sequenceRow{Request: &q, Caller: x(q.From), Halfway: (x(q.From) + 2*x(q.To)) / 3, Callee: x(q.To)})
	}
	for i := range run.Faults {
		f := &run.Faults[i]
		at := slices.IndexFunc(d.Rows, func(row sequenceRow) bool { return row.Request != nil && row.Sent > f.From })
		among := at > 0 && !f.AtRequest() && slices.ContainsFunc(f.On, func(node string) bool { return slices.Contains(nodes, node) })
		if at < 0 {
			at = len(d.Rows)
		}
		if among || slices.Contains(also, f) && !slices.ContainsFunc(requests, func(q view.Request) bool { return q.Fault == f }) {
			d.Rows = slices.Insert(d.Rows, at, sequenceRow{Began: f})
		}
	}
	return d
}
