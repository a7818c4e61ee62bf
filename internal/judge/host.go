package judge

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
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

func blamesCPU(f check.Finding) bool { return f.Excuse == excuseCPU || f.Excuse == excuseCPUMetric }

func (r *run) busyHost(f check.Finding) []trouble {
	if r.hadTimeToRecover(f) {
		return nil
	}
	if r.upsets(f) {
		return because(tooBusy(r.waited))
	}
	all := []trouble{{spans: r.starvedSpans(), why: tooBusy(r.waited)}}
	if s, lost := r.spanOf(f), r.withoutCPU(); covered(lost, s) >= s.length()/troubleShare { // short waits add up in every run
		all = append(all, trouble{spans: lost, why: tooBusy(covered(lost, s))})
	}
	return all
}

// withoutCPU returns all the time in which some process waited for a processor.
func (r *run) withoutCPU() []span { return append(r.lostToWaits(), r.starvedSpans()...) }

func (r *run) droppedPackets(check.Finding) []trouble {
	if r.course.DroppedPackets == 0 {
		return nil
	}
	return canCause(fmt.Sprintf("this machine was too busy to pass on %d packets between the nodes", r.course.DroppedPackets), r.troubled(runfolder.PacketsDropped)...)
}

// fullHostDisk may make a node stop, refuse or leave gaps in its event log, but it is no reason for a wrong answer.
func (r *run) fullHostDisk(f check.Finding) []trouble {
	if r.isWrongAnswer(f) {
		return nil
	}
	why := "but the disk of this run had only " + r.course.Machine.DiskShort + " free, which can cause that: free space, or choose another --out"
	return []trouble{{spans: r.shortDisk(), why: why}}
}

// hadTimeToRecover reports whether the runner has made up for a busy machine: the nodes had processors for as long as in any other wait
// that is not excused.
func (r *run) hadTimeToRecover(f check.Finding) bool {
	s, limit := r.spanOf(f), r.plan.Expect.Recovery.Or(r.system.Patience())
	return f.Check == plan.FindRecovery && f.Since != 0 && s.length() > limit*3/2 && s.length()-covered(r.withoutCPU(), s) > limit-limit/troubleShare
}

// upsets reports whether starvation has caused an election that a failure counts, or that has changed what a later step waits for.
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
	return f.Check == plan.FindTimeline && caused > 0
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
		spans = append(spans, span{s.from, r.later(s.to, r.aftermath())})
	}
	return spans
}

// aftermath returns how long the nodes may need to agree again after trouble, in their own time.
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
			spans = append(spans, span{t.From, r.later(t.To, r.aftermath())})
		}
	}
	if len(spans) == 0 {
		return always()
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

func (r *run) outOfMemory(f check.Finding) (all []trouble) {
	for _, e := range r.course.Exits {
		if !e.OutOfMemory {
			continue
		}
		why := "but this machine had too little memory for " + e.Node
		if all = append(all, r.absence(e, f, why)); r.system.Volatile && r.isWrongAnswer(f) {
			all = append(all, trouble{spans: since(e.Mono, f), why: why})
		}
	}
	return all
}

func (r *run) takenPort(f check.Finding) (all []trouble) {
	for _, e := range r.course.Exits {
		if e.PortTaken {
			all = append(all, r.absence(e, f, "but another program had taken a port of "+e.Node))
		}
	}
	return all
}

// absence returns what an exit that the host has caused explains: itself with its last words, and waits until the node was back.
func (r *run) absence(e cluster.Exit, f check.Finding, why string) trouble {
	switch {
	case f.Class == check.Liveness || f.Check == plan.FindRestart:
		away := span{e.Mono - exitLag, load.Forever}
		if e.Back != 0 {
			away.to = r.later(e.Back, r.aftermath())
		}
		return trouble{spans: []span{away}, why: why}
	case isExit(e, f) || areLastWords(e.Mono, f):
		return trouble{node: e.Node, spans: always(), why: why}
	}
	return trouble{}
}

// tooBusy says that the machine was too busy for a verdict.
func tooBusy(waited time.Duration) string {
	return fmt.Sprintf("but a process waited %v for a processor: this machine is too busy to judge that", waited.Round(time.Millisecond))
}
