package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// narrator puts a run that has been read into words.
type narrator struct {
	run   *Run
	words faultWords
	lives *lives
	exits []cluster.Exit // of nodes that ended by themselves
	kills []runfolder.Kill
}

// story describes the run in one sentence, for a reader who does not know the project. "failed" is the check to describe, or nil.
func (t narrator) story(failed *Check) string {
	switch {
	case failed == nil && t.run.Verdict == check.Pass:
		return t.run.storyOfPass()
	case failed == nil && t.run.PlantedBug != "" && t.run.Verdict == check.Fail:
		return fmt.Sprintf("The nodes ran with the planted bug %s, and no check found it.", t.run.PlantedBug)
	case failed == nil, t.run.Verdict == check.Unknown:
		return "This run proves nothing: " + t.run.obstacle() + "."
	}
	return Named(failed.finding, t.storyOfFailure(failed))
}

// Named puts the kind of a wrong answer before its story, and what shows that kind after it.
func Named(f check.Finding, story string) string {
	if f.Verdict != check.Fail {
		return story
	}
	if f.Anomaly() != "" {
		story = upperFirst(f.Anomaly()) + ". " + story
	}
	if f.Why != "" && f.Kind != check.KindStaleRead { // that story says enough
		story += " " + upperFirst(f.Why) + "."
	}
	return story
}

func (t narrator) storyOfFailure(failed *Check) string {
	switch ops := t.run.operationsOf(*failed); {
	case failed.Name == "linearizability" && len(ops) > 0 && failed.finding.Kind != "":
		return t.storyOfKind(failed.finding.Kind, unexplained(*failed, ops))
	case failed.Name == "durability" && len(ops) > 0:
		return t.storyOfLoss(ops, failed.Count)
	case failed.Name == "durability" && failed.Node != "" && failed.At != nil && t.lives.forgot(failed.Node, *failed.At) > 0:
		return t.storyOfRestart(failed.Node, *failed.At)
	case failed.Name == "linearizability" && len(ops) > 0:
		return t.storyOfRead(unexplained(*failed, ops))
	case failed.Name == plan.FindCommand: // the user's own words stay as they are
		return t.run.afterSuspects(failed.withoutTime())
	case failed.inWords(), failed.Property == "":
		return t.run.afterSuspects(upperFirst(failed.withoutTime(), t.words.nodes...))
	case failed.Name == "witness" && failed.Node != "":
		return fmt.Sprintf("%s sent a message that breaks a rule of Raft%s: %s.", failed.Node, moment(failed.At), failed.withoutTime())
	}
	where := "The cluster"
	if failed.Node != "" {
		where = failed.Node
	}
	return fmt.Sprintf("%s broke this rule%s: %s.", where, moment(failed.At), failed.Property)
}

// obstacle says why the verdict is unknown. Of several reasons, it returns a cause such as the exit of a node, or else one about the course
// of the run, because the checks then lack evidence as a consequence.
func (r *Run) obstacle() string {
	open := slices.DeleteFunc(slices.Clone(r.Checks), func(c Check) bool { return c.Verdict != check.Unknown })
	if len(open) < 2 || !r.listed {
		return r.Summary
	}
	first := slices.MinFunc(open, func(a, b Check) int { return check.Rows().CausesFirst(a.Name, b.Name) })
	return first.Name + ": " + first.Summary
}

func (r *Run) storyOfPass() string {
	ok := 0
	for _, n := range r.Acknowledged {
		ok += n
	}
	judged := 0
	for _, c := range r.Checks {
		if c.Verdict == check.Pass {
			judged++
		}
	}
	during := "without any fault"
	if n := len(r.Faults); n > 0 {
		during = "through " + plural.Count(n, "fault")
	}
	if r.NoLoad {
		return fmt.Sprintf("%s went %s; %s.", plural.Count(len(r.Nodes), "node"), during, system.OnlyHealth)
	}
	if r.OnlyCommands {
		return fmt.Sprintf("%s went %s, and test commands succeeded %s.", plural.Count(len(r.Nodes), "node"), during, plural.Count(r.CommandsSucceeded(), "time"))
	}
	return fmt.Sprintf("%s served %s %s, and %s found nothing wrong.", plural.Count(len(r.Nodes), "node"), plural.Count(ok, "operation"), during, plural.Count(judged, "check"))
}

// storyOfLoss describes lost writes: "n1 acknowledged 14 writes that were gone after the power of n1 and n2 failed at 3.2 s."
// "total" counts them all, also those that are not listed; it is 0 in the folders of releases.
func (t narrator) storyOfLoss(lost []Operation, total int) string {
	const mostListed = 1000
	var by []string
	first, last := firstAcknowledged(lost).Return, lost[0].Return
	for _, op := range lost {
		by, last = append(by, op.Node), max(last, op.Return)
	}
	slices.Sort(by)
	who, writes := list(slices.Compact(by)), plural.Count(max(total, len(lost)), "write")
	switch {
	case total == 0 && len(lost) == mostListed:
		who, writes = "The cluster", "at least "+writes
	case total > len(lost) || by[0] == "":
		who = "The cluster"
	}
	text := fmt.Sprintf("%s acknowledged %s that %s gone", who, writes, plural.Agree(max(total, len(lost)), "was", "were"))
	f := t.run.causeOfLoss(first, last)
	if f == nil {
		return text + " at the end."
	}
	alike := slices.DeleteFunc(slices.Clone(t.run.Faults), func(o Fault) bool { return o.Kind != f.Kind || o.Then != f.Then || o.To < first || o.From > f.From })
	slices.SortStableFunc(alike, func(a, b Fault) int { return cmp.Compare(a.From, b.From) })
	// A node that answers is running: its fault is about to act, or lasts only until the harness sees that it is ready.
	running := alike[0].From <= first && alike[0].endedProcessOf(firstAcknowledged(lost).Node)
	if running && len(alike) > 1 && alike[0].To-first < first-alike[0].From {
		alike = alike[1:]
	}
	switch {
	case alike[0].From <= first && !running:
		return fmt.Sprintf("%s at the end, the first at %s, while %s.", text, seconds(first), t.words.isHappening(alike[0]))
	case alike[0].From > first && last > f.To:
		return fmt.Sprintf("%s at the end, the first at %s, before %s at %s.", text, seconds(first), t.words.happened(&alike[0]), seconds(alike[0].From))
	case len(alike) > 1: // each of them may have lost some of the writes
		return fmt.Sprintf("%s after %d faults. In the first, %s at %s.", text, len(alike), t.words.happened(&alike[0]), seconds(alike[0].From))
	}
	return fmt.Sprintf("%s after %s at %s.", text, t.words.happened(f), seconds(f.From))
}

// endedProcessOf reports whether the fault ended the process of a node.
func (f Fault) endedProcessOf(node string) bool {
	return slices.Contains(f.Nodes, node) && check.Fault{Kind: f.Kind, Then: f.Then}.Kills()
}

// storyOfRestart describes entries lost in a restart: "n1 came back at 2.3 s without 32 log entries that it had reported to be on its disk,
// after the power of n1 failed at 2.1 s."
func (t narrator) storyOfRestart(node string, at time.Duration) string {
	text := fmt.Sprintf("%s came back at %s without %s that it had reported to be on its disk", node, seconds(at), plural.Count(t.lives.forgot(node, at), "log entry"))
	if f := t.run.causeOfLoss(at, at); f != nil && f.From < at {
		return fmt.Sprintf("%s, after %s at %s.", text, t.words.happened(f), seconds(f.From))
	}
	return text + "."
}

// causeOfLoss returns the fault that best explains the loss of writes acknowledged between the times "first" and "last". It ignores faults
// that ended before that period, and chooses the most destructive of the rest.
func (r *Run) causeOfLoss(first, last time.Duration) *Fault {
	var best *Fault
	rank := func(f *Fault) int {
		words, _ := fault.WordsFor(check.Fault{Kind: f.Kind, Then: f.Then}) // an unknown kind does no harm
		return -words.Harm
	}
	for i := range r.Faults {
		f := &r.Faults[i]
		if f.To >= first && (best == nil || cmp.Or(cmp.Compare(rank(f), rank(best)), cmp.Compare(distance(f.From, last), distance(best.From, last))) < 0) {
			best = f
		}
	}
	return best
}

func distance(a, b time.Duration) time.Duration { return max(a-b, b-a) }

// storyOfRead describes a wrong response: "n1 answered a read of key r1.0 with an old value. A newer value had been acknowledged […]."
func (t narrator) storyOfRead(op Operation) string {
	during := t.circumstance(op)
	op.Node = cmp.Or(op.Node, "the cluster")
	if newer := t.run.newestBefore(op); op.Kind == load.Get && newer != nil {
		return fmt.Sprintf("At %s, %s answered a read of key %s with an old value%s. A newer value had been acknowledged %d ms before the read began.",
			seconds(op.Return), op.Node, op.Key, during, max(1, (op.Call-newer.Return).Milliseconds()))
	}
	return fmt.Sprintf("At %s, %s gave an answer about key %s that contradicts earlier answers%s.", seconds(op.Return), op.Node, op.Key, during)
}

// storyOfKind describes a wrong response whose kind is known.
func (t narrator) storyOfKind(kind string, op Operation) string {
	what := "gave a wrong answer about key " + op.Key
	if kind == check.KindStaleRead {
		if t.run.newestBefore(op) != nil {
			return t.storyOfRead(op)
		}
		what = "answered a read of key " + op.Key + " with an old value"
	}
	return fmt.Sprintf("At %s, %s %s%s.", seconds(op.Return), cmp.Or(op.Node, "the cluster"), what, t.circumstance(op))
}

// circumstance names the fault that was active when an operation was answered, or else one that ended while the operation waited.
func (t narrator) circumstance(op Operation) string {
	while, after := "", ""
	for _, f := range t.run.Faults {
		switch {
		case f.From > op.Return || op.Call > f.To:
		case op.Return < f.To && !f.endedProcessOf(op.Node): // a node that answers is up again, although the fault lasts until it is ready
			while = ", while " + t.words.isHappening(f)
			if rest, own := strings.CutPrefix(t.words.isHappening(f), op.Node+" was "); own {
				while = ", while it was " + rest
			}
		default:
			after = fmt.Sprintf(", after %s at %s", t.words.happened(&f), seconds(f.From))
		}
	}
	return cmp.Or(while, after)
}

// newestBefore returns the newest write to the same key that was acknowledged before the read began. It returns nil if there is none, or if
// the read returned that write's value.
func (r *Run) newestBefore(read Operation) *Operation {
	var newest *Operation
	for i := range r.Operations {
		op := &r.Operations[i]
		if precedes(*op, read) && (newest == nil || op.Index > newest.Index) {
			newest = op
		}
	}
	if newest == nil || newest.Index == 0 || newest.Input == read.Output || read.Revision >= newest.Index {
		return nil
	}
	return newest
}

// precedes reports whether an operation had changed the key of a read before that read began.
func precedes(write, read Operation) bool {
	return write.Key == read.Key && write.Kind.Write() && !write.NoSwap && write.Outcome == load.OK && write.Return < read.Call
}

// unexplained picks from ops the operation whose response is wrong. A failed linearizability check lists that operation first.
func unexplained(failed Check, ops []Operation) Operation {
	i := slices.IndexFunc(ops, func(op Operation) bool { return op.ID == failed.Operations[0] })
	return ops[max(i, 0)]
}

// operationsOf returns the operations that a check names, by time.
func (r *Run) operationsOf(c Check) []Operation {
	var ops []Operation
	named := slices.Sorted(slices.Values(c.Operations))
	for _, op := range r.Operations {
		if _, found := slices.BinarySearch(named, op.ID); found {
			ops = append(ops, op)
		}
	}
	return ops
}

// moment returns " at 3.2 s", or "" if there is no moment.
func moment(at *time.Duration) string {
	if at == nil {
		return ""
	}
	if *at < 0 {
		return " before the clients began"
	}
	return " at " + seconds(*at)
}

// withoutTime returns the summary in one line, without the time at its beginning.
func (c Check) withoutTime() string {
	return strings.Join(strings.Fields(cmp.Or(c.finding.What, c.Summary)), " ")
}

// upperFirst begins a sentence with a capital, unless its first word is the name of a node.
func upperFirst(s string, nodes ...string) string {
	first, _, _ := strings.Cut(s, " ")
	if s == "" || len(s) > 1 && s[1] >= '0' && s[1] <= '9' || slices.Contains(nodes, strings.TrimSuffix(first, ",")) {
		return s
	}
	return strings.ToUpper(s[:1]) + s[1:]
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.1f s", d.Seconds()) }

// list returns "n1, n2 and n3".
func list(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}

// Notes returns what a check remarks beyond its summary and the warnings.
func (c Check) Notes() []string {
	return slices.DeleteFunc(slices.Clone(c.finding.Notes), func(note string) bool { return strings.Contains(c.Summary, note) })
}

func (r *Run) warnsOf(note string) bool {
	return slices.ContainsFunc(r.Warnings, func(w runfolder.Warning) bool { return strings.HasPrefix(w.Text, note) })
}
