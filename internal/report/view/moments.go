package view

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/load"
)

// maxMoments limits the length of Run.Course. If there are more moments, those around the failure are kept.
const maxMoments = 40

// Moment is one step in the course of a run, for a reader who does not know the project.
type Moment struct {
	At   time.Duration `json:"at"`
	Kind string        `json:"kind"` // clients, fault, healed, skip, election, exit or failure
	Text string        `json:"text"`
}

// moments lists the main steps of the run: the start and end of the clients, faults, elections, unexpected exits, and the failed check.
func (t narrator) moments(failed *Check) []Moment {
	var all []Moment
	add := func(at time.Duration, kind, text string) {
		all = append(all, Moment{at, kind, upperFirst(text, t.words.nodes...) + "."})
	}
	if t.run.OnlyCommands {
		add(0, "clients", "the test commands began"+t.run.leaderAt(0))
	} else if !t.run.NoLoad {
		add(0, "clients", "clients began to read and write"+t.run.leaderAt(0))
		add(t.run.End, "clients", "the clients ended")
	}
	all = append(all, t.run.commandMoments()...)
	for i := range t.run.Faults {
		f := &t.run.Faults[i]
		if slices.Contains(t.run.Requests.Folded, f) {
			continue
		}
		add(f.From, "fault", strings.Join(append([]string{t.words.happened(f)}, f.Details...), "; "))
		if f.To < t.run.End && (f.hit == nil || len(f.Nodes) > 0) {
			add(f.To, "healed", t.ending(f)+t.shortLogs(f, failed))
		}
	}
	for _, k := range t.kills {
		victim := k.Node
		if k.Process != "" {
			victim = "the process " + k.Process + " of " + k.Node
		}
		text := "the harness killed " + victim + " to restart it"
		if k.ReadsBack {
			text += ", so that the final reads see what it had written to its faulty disk"
		}
		add(t.lives.since(k.Mono), "fault", text)
	}
	for _, s := range t.run.Skips {
		add(s.From, "skip", s.Text)
	}
	for _, e := range t.run.Elections {
		if e.At > 0 && e.At <= t.run.End {
			add(e.At, "election", fmt.Sprintf("%s was elected leader of term %d", e.Node, e.Term))
		}
	}
	for _, c := range t.run.Checks {
		if c.Name == "node-exit" && c.At != nil {
			if c.Verdict != check.Allowed || !slices.ContainsFunc(t.exits, func(e cluster.Exit) bool { return e.DiskFailed && e.Mono == c.finding.When }) { // those follow
				add(*c.At, "exit", c.Summary)
			}
			for _, again := range t.lives.exits(c.Node)[1:] {
				add(t.lives.since(again), "exit", c.Node+" exited by itself again")
			}
		}
	}
	said := map[string]string{} // by node; a service that exits again and again gets one line
	for _, e := range t.exits {
		if e.DiskFailed {
			add(t.lives.since(e.Mono), "exit", e.Node+" exited after an error of its disk, which is allowed: "+e.How)
		} else if e.Restarted && !e.Crashed && said[e.Node] != e.How {
			said[e.Node] = e.How
			add(t.lives.since(e.Mono), "exit", e.Node+" exited, and its supervisor restarted it: "+e.How)
		}
	}
	if failed != nil && failed.Seen != nil {
		add(*failed.Seen, "failure", "the failure came to light")
	}
	if failed != nil && failed.At != nil && failed.Name != "node-exit" {
		add(*failed.At, "failure", t.failure(*failed))
	}
	slices.SortStableFunc(all, func(a, b Moment) int { return cmp.Compare(a.At, b.At) })
	return t.around(all, failed)
}

// shortLogs describes nodes whose logs lacked acknowledged writes when they restarted after a fault:
// ". Its log ended at entry 2, but writes up to entry 3 had been acknowledged".
func (t narrator) shortLogs(f *Fault, failed *Check) string {
	if failed == nil || failed.Name != "durability" {
		return ""
	}
	acknowledged := uint64(0)
	for _, op := range t.run.operationsOf(*failed) {
		if op.Return <= f.To {
			acknowledged = max(acknowledged, op.Index)
		}
	}
	var ends []string
	last := uint64(0)
	for _, node := range f.Nodes {
		for _, e := range t.lives.events[node] {
			if at := t.lives.since(e.Mono); e.Event == observe.EventStart && f.From <= at && at <= f.To && e.Last < acknowledged {
				ends, last = append(ends, fmt.Sprintf("%d (%s)", e.Last, node)), e.Last
				break
			}
		}
	}
	switch {
	case len(ends) == 0:
		return ""
	case len(f.Nodes) == 1:
		return fmt.Sprintf(". Its log ended at entry %d, but writes up to entry %d had been acknowledged", last, acknowledged)
	}
	return fmt.Sprintf(". Their logs ended at entry %s, but writes up to entry %d had been acknowledged", list(ends), acknowledged)
}

// around returns at most maxMoments moments: those around the failure, or the first ones if nothing failed at a known time.
func (t narrator) around(all []Moment, failed *Check) []Moment {
	if len(all) <= maxMoments {
		return all
	}
	center := 0
	if failed != nil && failed.At != nil {
		center = slices.IndexFunc(all, func(m Moment) bool { return m.At >= *failed.At })
	}
	first := min(max(0, center-maxMoments*3/4), len(all)-maxMoments)
	t.run.missing("The run has %s, which %s left out.", plural.Count(len(all)-maxMoments, "more step"), plural.Agree(len(all)-maxMoments, "is", "are"))
	return all[first : first+maxMoments]
}

// leaderAt returns ", with n1 as the leader", the like for several groups, or "" if no leader is known then.
func (r *Run) leaderAt(at time.Duration) string {
	byGroup := map[string]string{}
	for _, e := range r.Elections {
		if e.At <= at {
			byGroup[e.Group] = e.Node
		}
	}
	switch leaders := slices.Sorted(maps.Values(byGroup)); len(leaders) {
	case 0:
		return ""
	case 1:
		return ", with " + leaders[0] + " as the leader"
	default:
		return ", with " + strings.Join(leaders, ", ") + " as the leaders"
	}
}

// failure says what a check saw at the moment of its earliest failure.
func (t narrator) failure(failed Check) string {
	ops := t.run.operationsOf(failed)
	switch {
	case failed.Name == "durability" && len(ops) > 0:
		return firstAcknowledged(ops).Node + " acknowledged the first write that was lost later"
	case failed.Name == "durability" && failed.Node != "":
		return failed.Node + " came back without entries that had been on its disk"
	case failed.Name == "linearizability" && len(ops) > 0:
		op := unexplained(failed, ops)
		if op.Kind == load.Get && t.run.newestBefore(op) != nil {
			return op.Node + " answered a read with an old value"
		}
		if failed.Anomaly != "" {
			return op.Node + " gave a wrong answer: " + failed.Anomaly
		}
		return op.Node + " gave an answer that contradicts earlier ones"
	case failed.inWords():
		return failed.withoutTime()
	}
	saw := leadingTime.ReplaceAllString(failed.withoutTime(), "")
	if !strings.Contains(saw, failed.Node) {
		return fmt.Sprintf("the check %s failed on %s: %s", failed.Name, failed.Node, saw)
	}
	return fmt.Sprintf("the check %s failed: %s", failed.Name, saw)
}

// leadingTime matches the time with which a check quotes an event, as in "+2.857s n2 voted".
var leadingTime = regexp.MustCompile(`^[+-]\d+\.\d+s `)

// focus returns the time around a failure. For lost writes, it goes from the first acknowledgement to the fault that explains the loss.
func (t narrator) focus(failed *Check) *Range {
	if failed == nil || failed.At == nil {
		return nil
	}
	const margin = 100 * time.Millisecond
	around := Range{From: *failed.At, To: *failed.At}
	if ops := t.run.operationsOf(*failed); failed.Name == "durability" {
		for _, op := range ops {
			around = Range{From: min(around.From, op.Return), To: max(around.To, op.Return)}
		}
		if f := t.run.causeOfLoss(around.From, around.To); f != nil {
			around = Range{From: min(around.From, f.From), To: max(around.To, f.From)}
		}
	}
	return &Range{From: around.From - margin, To: around.To + margin}
}
