package judge

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	core "whitewater/internal/check"
	"whitewater/internal/check/session"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/observe"
)

// measureScrapes counts a slow answer with metrics as a wait for a processor, unless the run itself has paused processes.
func (r *run) measureScrapes(samples map[string][]observe.Sample) {
	if slices.ContainsFunc(r.course.Faults, func(f check.Fault) bool { return f.Kind == check.FaultPause || f.Then == check.ThenStall }) {
		return
	}
	for _, process := range samples {
		for _, sample := range process {
			if sample.Err != "" {
				continue
			}
			if r.waited = max(r.waited, sample.ScrapeDuration); sample.ScrapeDuration >= r.starvation() {
				r.slowScrapes = append(r.slowScrapes, span{sample.Mono, sample.End()})
			}
		}
	}
}

func (r *run) starvation() time.Duration {
	return runfolder.Starvation(r.system.ElectionTimeout(r.plan.Cluster.Flags))
}

// starved reports whether a process ever waited for a processor for half of an election timeout or longer.
func (r *run) starved() bool { return r.waited >= r.starvation() }

// excuse changes failures that the machine may have caused to unknown.
func (r *run) excuse(findings []check.Finding) {
	for i := range findings {
		r.excuseOne(&findings[i])
	}
}

func (r *run) excuseOne(f *check.Finding) {
	if x := r.plan.ExpectFail; f.Verdict != check.Fail || x != nil && x.Saying != "" && expected(x, *f) {
		return // with `saying`, the scenario causes this failure on purpose, however fast the machine is
	}
	if why := r.reason(*f); why != "" {
		f.Verdict, f.Summary = check.Unknown, f.Summary+"; but "+why
	}
}

// reason returns the trouble that may have caused a failure; "" if there was none at its time.
func (r *run) reason(f check.Finding) string {
	switch {
	case r.missed != 0 && !seenBefore(f, r.missed):
		return "a fault had missed the server of a node, which can cause that"
	case !aboutAnswers(f.Check) && r.explains(r.shortDisk(), f):
		return fmt.Sprintf("the disk of this run had only %s free, which can cause that: free space, or choose another --out", r.course.Machine.DiskShort)
	}
	if why := r.blamelessExit(f); why != "" || !r.timed[f.Check] && f.Check != plan.FindTimeline {
		return why
	}
	switch {
	case r.presumesCut(f):
		return "the nodes had a way around a fault of links, which can cause that"
	case !r.timed[f.Check]:
		return ""
	case r.lackedClients(f):
		return "a network fault hit the clients, which can cause that"
	case r.course.DroppedPackets > 0 && r.explains(r.troubled(runfolder.PacketsDropped), f):
		return fmt.Sprintf("this machine was too busy to pass on %d packets between the nodes, which can cause that", r.course.DroppedPackets)
	case r.hadTimeToRecover(f):
		return ""
	case r.starved() && r.upsets(f):
		r.busy = true
		return r.tooBusy(r.waited)
	}
	s := r.spanOf(f)
	if lost := covered(append(r.lostToWaits(), r.starvedSpans()...), s); lost > 0 && lost >= time.Duration(s.to-s.from)/3 {
		r.busy = true
		return r.tooBusy(lost)
	}
	return ""
}

// hadTimeToRecover reports whether the runner has made up for a busy machine: the nodes had processors for as long as in any other wait
// that is not excused.
func (r *run) hadTimeToRecover(f check.Finding) bool {
	s, limit := r.spanOf(f), r.plan.Expect.Recovery.Or(r.system.Patience())
	waited := time.Duration(s.to - s.from)
	return f.Check == plan.FindRecovery && f.Since != 0 && waited > limit*3/2 &&
		waited-covered(append(r.lostToWaits(), r.starvedSpans()...), s) > limit*2/3
}

// lackedClients reports whether a system may have been late because a fault kept the clients' requests from it, or its replies from them.
func (r *run) lackedClients(f check.Finding) bool {
	switch f.Check {
	case core.NameAvailability, findElections, plan.FindRestart: // the first leaves such times out itself; the others need no clients
		return false
	}
	var hit []span
	for _, fault := range r.course.Faults {
		if fault.HitsClients() {
			hit = append(hit, span{fault.From, fault.End()})
		}
	}
	return len(hit) > 0 && r.explains(hit, f)
}

// upsets reports whether starvation may have caused a failure. An election that it has caused also changes what later steps wait for.
func (r *run) upsets(f check.Finding) bool {
	starved := r.starvedSpans()
	caused := 0
	for _, l := range r.course.Leaders[min(r.course.FirstLeaders(), len(r.course.Leaders)):] {
		if covered(starved, span{l.Mono - 1, l.Mono}) > 0 && (f.When == 0 || l.Mono < f.When) {
			caused++
		}
	}
	if b := r.plan.Expect.Elections; f.Check == findElections && b != nil && b.Max != nil && caused > 0 {
		return true
	}
	return f.Check == plan.FindTimeline && caused > 0 || r.explains(starved, f)
}

// starvedSpans returns when processes were starved. In a cluster, each time includes the election that it may have caused.
func (r *run) starvedSpans() []span {
	if !r.starved() {
		return nil
	}
	var spans []span
	if r.course.Machine.Waited >= r.starvation() || len(r.slowScrapes) == 0 {
		spans = r.troubled(runfolder.HarnessWaited)
	}
	for _, s := range r.slowScrapes {
		spans = append(spans, span{s.from, s.to + r.aftermath()})
	}
	return spans
}

// aftermath returns how long the nodes may need to agree again after trouble.
func (r *run) aftermath() int64 {
	if r.system.Nodes == 1 {
		return 0
	}
	return int64(r.system.ElectionTimeout(r.plan.Cluster.Flags) * 5 / 2)
}

// troubled returns the times of a kind of trouble that the run is known to have had. Folders of earlier releases have no times, so there
// the trouble covers the whole run.
func (r *run) troubled(kind runfolder.TroubleKind) (spans []span) {
	for _, t := range r.course.Troubles {
		if t.Kind == kind {
			spans = append(spans, span{t.From, t.To + r.aftermath()})
		}
	}
	if len(spans) == 0 {
		return []span{{-1, load.Forever}}
	}
	return spans
}

// lostToWaits returns the time that threads of the nodes spent waiting for a processor.
func (r *run) lostToWaits() (spans []span) {
	for _, t := range r.course.Troubles {
		if t.Kind == runfolder.NodesWaited {
			spans = append(spans, span{t.To - int64(t.Lost), t.To})
		}
	}
	return spans
}

// shortDisk returns when the disk had little space. A node may take the system's patience to notice that there is space again.
func (r *run) shortDisk() []span {
	if r.course.Machine.DiskShort == "" {
		return nil
	}
	spans := r.troubled(runfolder.DiskShort)
	for i, s := range spans {
		if s.to == load.Forever {
			spans[i].from = r.course.Machine.DiskShortFrom - 1
		} else if r.course.Machine.DiskFull { // files may be damaged
			spans[i].to = load.Forever
		}
	}
	return spans
}

// blamelessExit explains a failure by a node that the machine has ended, as long as that node was away.
func (r *run) blamelessExit(f check.Finding) string {
	for _, e := range r.course.Exits {
		away := []span{{e.Mono - int64(time.Second), load.Forever}}
		if e.Back != 0 {
			away[0].to = e.Back + r.aftermath()
		}
		own := f.Check == plan.FindExit && f.Node == e.Node && f.When == e.Mono
		needsNode := (r.timed[f.Check] || f.Check == plan.FindRestart) && r.explains(away, f)
		forgot := e.OutOfMemory && r.system.Volatile && aboutAnswers(f.Check) && !seenBefore(f, e.Mono)
		if why := blame(e); why != "" && (own || needsNode || forgot) {
			return why
		}
	}
	return ""
}

// blame returns why an exit is the machine's fault; "" if it is not.
func blame(e cluster.Exit) string {
	switch {
	case e.OutOfMemory:
		return "this machine had too little memory for " + e.Node
	case e.PortTaken:
		return "another program had taken a port of " + e.Node
	}
	return ""
}

// spanOf returns the time that a failure is about.
func (r *run) spanOf(f check.Finding) span {
	when := max(f.When, f.Seen)
	switch {
	case f.Since != 0:
		return span{f.Since, when}
	case when == 0 || f.Check == core.NameAvailability:
		return span{cmp.Or(r.course.Start, r.course.Ready), cmp.Or(r.course.At, load.Forever)}
	case f.Check == "commit-progress":
		return span{when - int64(max(10*r.system.ElectionTimeout(r.plan.Cluster.Flags), 5*time.Second)), when}
	case f.Check == session.NameConvergence:
		return span{when - int64(r.plan.Expect.Recovery.Or(r.system.Patience())), when}
	case f.Check == core.NameFailover:
		return span{when - int64(r.promisedFailover()), when + int64(core.FailoverMargin(r.promisedFailover()))}
	case f.Check == plan.FindOutage:
		return span{when, when + int64(r.system.ElectionTimeout(r.plan.Cluster.Flags))}
	}
	return span{when - 1, when}
}

// explains reports whether trouble lasted long enough to cause a failure: for a third of a wait that ran out, or at the moment of any
// other failure. If that has no moment, any trouble during the load may have caused it.
func (r *run) explains(trouble []span, f check.Finding) bool {
	s := r.spanOf(f)
	lost := covered(trouble, s)
	if f.Since == 0 && (f.When == 0 || f.Check == core.NameAvailability) {
		return lost >= min(r.starvation(), time.Duration(s.to-s.from))
	}
	return lost > 0 && lost >= time.Duration(s.to-s.from)/3
}

// seenBefore reports whether a failure had come to light before a moment. A lost write is dated earlier than it is seen.
func seenBefore(f check.Finding, mono int64) bool { return f.When != 0 && max(f.When, f.Seen) < mono }

// aboutAnswers reports whether a check judges what clients were told. A full disk may make a node stop, refuse or leave gaps in its event
// log, but it is no reason for a wrong answer.
func aboutAnswers(name string) bool {
	return name != session.NameConvergence && slices.ContainsFunc(append(workload.Checks(), core.Responses()), func(c check.Check) bool { return c.Name == name })
}

// tooBusy says that the machine was too busy for a verdict.
func (r *run) tooBusy(waited time.Duration) string {
	return fmt.Sprintf("a process waited %v for a processor: this machine is too busy to judge that", waited.Round(time.Millisecond))
}
