package jepsen

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

const maxShown = 20_000 // operations in the charts

// Judged is a history with its verdict. Operations are numbered from 1, in the order in which they end.
type Judged struct {
	Finding  check.Finding
	property string
	history  *history
	course   *course
	named    []int

	anomalies, ruledOut []string
}

// Result returns the verdict in the form that runs have. The caller adds the name, the folder and the times of judging.
func (j *Judged) Result() runfolder.Result {
	f := j.Finding
	r := runfolder.Result{
		Model: f.Check, Verdict: f.Verdict, Summary: f.Summary, Findings: []check.Finding{f}, Load: j.history.succeeded(), Faults: []check.Fault{},
		End: int64(j.history.clock.end()),
	}
	if f.Verdict != check.Pass {
		r.Summary = f.Check + ": " + f.Summary
	}
	for _, fault := range j.course.faults {
		r.Faults = append(r.Faults, check.Fault{Name: fault.Name, Kind: fault.Kind, From: int64(fault.From), To: int64(fault.To), Details: []string{fault.Text}})
	}
	return r
}

// succeeded counts the successful operations by their function.
func (h *history) succeeded() map[string]int {
	counts, names := map[string]int{}, map[string]string{} // names spares a string for each operation
	for i, op := range h.ops.all() {
		if op.ended != endedOK {
			continue
		}
		f, _, _ := bytes.Cut(h.texts.bytes(op.text), []byte(" "))
		name, known := names[string(f)]
		if !known {
			name, _ = h.shown(i)
			names[string(f)] = name
		}
		counts[name]++
	}
	return counts
}

// shown returns the function and the value of an operation.
func (h *history) shown(i int) (f, value string) {
	f, value, _ = strings.Cut(h.text(i), " ")
	return f, value
}

// View returns what the report shows. Its size is bounded.
func (j *Judged) View(r runfolder.Result) *view.Run {
	h, f, end := j.history, j.Finding, j.history.clock.end()
	shown := view.Check{
		Name: f.Check, Property: j.property, Verdict: f.Verdict, Summary: f.Summary, Count: f.Count, Evidence: f.Evidence, Operations: f.Operations, Cycle: f.Cycle,
	}
	run := &view.Run{
		Model: r.Model, Scenario: r.Scenario, Again: r.Again, Folder: r.Folder, Started: r.Started, Took: time.Duration(r.Seconds * float64(time.Second)),
		End: end, Verdict: r.Verdict, Summary: r.Summary, Story: view.Named(f, strings.ToUpper(f.Summary[:1])+strings.TrimSuffix(f.Summary[1:], ".")+"."),
		Description:  fmt.Sprintf("A history of %s, judged by the model %s.", plural.Count(h.ops.length, "operation"), r.Model),
		Acknowledged: r.Load, Faults: j.course.faults, Course: append([]view.Moment{{Kind: "clients", Text: "The history begins."}}, j.course.moments...),
		Nodes: []view.Node{}, Elections: []view.Election{}, Messages: []view.Message{}, Logs: []view.Line{},
	}
	if len(j.named) > 0 {
		op := h.ops.at(j.named[0])
		from, to := h.clock.at(op.from), h.clock.at(op.to)
		margin := max(to-from, end/100)
		shown.At, run.Focus = &to, &view.Range{From: max(0, from-margin), To: min(end, to+margin)}
		run.Course = append(run.Course, view.Moment{At: to, Kind: "failure", Text: run.Story})
	}
	slices.SortStableFunc(run.Course, func(a, b view.Moment) int { return cmp.Compare(a.At, b.At) })
	run.Checks = []view.Check{shown}
	j.addOperations(run)
	run.Missing = j.missing(run)
	return run
}

// addOperations adds the operations that the finding names, and a sample of the others.
func (j *Judged) addOperations(run *view.Run) {
	h, named := j.history, map[int]bool{}
	for _, i := range j.named {
		named[i] = true
	}
	run.Operations, run.Sampled = []view.Operation{}, h.ops.length/maxShown+1
	for i, op := range h.ops.all() {
		switch op.outcome() {
		case load.Failed:
			run.Refused++
		case load.Unknown:
			run.Unanswered++
		}
		if named[i] || i%run.Sampled == 0 {
			f, value := h.shown(i)
			run.Operations = append(run.Operations, view.Operation{
				ID: i + 1, Client: h.client(i), Kind: load.Kind(f), Call: h.clock.at(op.from), Return: h.clock.at(op.to), Outcome: op.outcome(),
				Transaction: strings.ReplaceAll(value, "] [", "], ["), // the drawing of a cycle breaks lines at these commas
			})
		}
	}
	slices.SortStableFunc(run.Operations, func(a, b view.Operation) int { return cmp.Compare(a.Call, b.Call) })
}

func (j *Judged) missing(run *view.Run) []string {
	missing := []string{"A history has no nodes, logs or messages, and does not prove that a fault had an effect."}
	if !j.history.clock.timed {
		missing = append(missing, "The file has no times, so its entries are drawn a millisecond apart.")
	}
	if run.Sampled > 1 {
		missing = append(missing, fmt.Sprintf("The charts show only 1 in %d operations. All were judged.", run.Sampled))
	}
	if n := j.history.nemesis.leftOut; n > 0 {
		missing = append(missing, fmt.Sprintf("The last %s of the nemesis %s left out.", plural.Count(n, "entry"), plural.Agree(n, "is", "are")))
	}
	if more := j.Finding.Count - maxFailures; more > 0 {
		missing = append(missing, fmt.Sprintf("%s %s not listed.", plural.Count(more, "more failure"), plural.Agree(more, "is", "are")))
	}
	return missing
}
