package attempt

import (
	"cmp"
	"maps"
	"slices"

	"whitewater/internal/network/request"
)

// Baseline is what the suite causes without faults.
type Baseline struct {
	last   *Traffic
	stable map[Route]int // the effects of which each run has equally many

	polls      map[Route]int  // background requests that have found nothing; how often they find something is chance
	onlyInJobs map[Route]bool // the effects that some run has had in no call; they fall within one by chance

	writes map[string]int           // the accepted calls of all runs, by name
	jobs   map[string]map[Route]int // the background effects that have followed those
}

// NewBaseline takes some runs that have passed one after the other. There must be at least one.
func NewBaseline(runs []*Traffic) *Baseline {
	b := &Baseline{last: runs[len(runs)-1], writes: map[string]int{}, jobs: map[string]map[Route]int{}}
	b.stable = b.last.count(Work.isEffect)
	b.polls = map[Route]int{}
	b.onlyInJobs = map[Route]bool{}
	var writes []Call
	for _, t := range runs {
		b.LearnPolls(t)
		b.learnOnlyInJobs(t)
		counts := t.count(Work.isEffect)
		maps.DeleteFunc(b.stable, func(r Route, n int) bool { return counts[r] != n })
		writes = append(writes, t.acceptedWrites()...)
	}
	slices.SortFunc(writes, func(x, y Call) int { return cmp.Compare(x.Sent, y.Sent) })
	for _, c := range writes {
		b.writes[c.Name]++
	}
	for _, t := range runs {
		b.learnJobs(t, writes)
	}
	return b
}

// OfPart returns the baseline of a single test, from one run of it. Only the whole suite has shown which requests come by chance.
func (b *Baseline) OfPart(t *Traffic) *Baseline {
	part := NewBaseline([]*Traffic{t})
	maps.Copy(b.polls, part.polls)
	part.polls = b.polls
	maps.Copy(part.onlyInJobs, b.onlyInJobs)
	maps.DeleteFunc(part.stable, func(r Route, _ int) bool { return b.stable[r] == 0 })
	for call, jobs := range part.jobs {
		maps.DeleteFunc(jobs, func(r Route, _ int) bool { return b.jobs[call][r]+b.stable[r] == 0 })
	}
	return part
}

// LearnPolls takes a run that has passed. A blocking pop finds nothing only when the suite rests for long enough.
func (b *Baseline) LearnPolls(t *Traffic) {
	maps.Copy(b.polls, t.count(Work.isPoll))
	maps.DeleteFunc(b.stable, func(r Route, _ int) bool { return b.polls[r] > 0 })
}

func (b *Baseline) learnOnlyInJobs(t *Traffic) {
	inCalls := t.count(func(w Work) bool { return w.Call != request.NoCall })
	for route := range t.count(Work.isJob) {
		if inCalls[route] == 0 {
			b.onlyInJobs[route] = true
		}
	}
}

// isEffectOfCall also counts a write without a result, unless it is a poll, which falls within a call by chance.
func (b *Baseline) isEffectOfCall(w Work) bool {
	return w.isEffect() || (w.MayHaveChanged && b.polls[w.Route] == 0)
}

// learnJobs puts each background effect down to the last write before it.
func (b *Baseline) learnJobs(t *Traffic, writes []Call) {
	for _, w := range t.work {
		before, _ := slices.BinarySearchFunc(writes, w.Sent, func(c Call, when int64) int { return cmp.Compare(c.Sent, when) })
		if before == 0 || !w.isJob() {
			continue
		}
		name := writes[before-1].Name
		if b.jobs[name] == nil {
			b.jobs[name] = map[Route]int{}
		}
		b.jobs[name][w.Route]++
	}
}

// Calls returns how many one run makes.
func (b *Baseline) Calls() int { return b.last.Calls() }

// HasReadableCall reports whether the harness understands any request of the suite.
func (b *Baseline) HasReadableCall() bool {
	return slices.ContainsFunc(b.last.calls, func(c Call) bool { return !c.Opaque && !c.Prepares })
}

// HasJobs reports whether effects follow the suite's writes in the background.
func (b *Baseline) HasJobs() bool { return len(b.jobs) > 0 }

// HasBackground reports whether services make any request that belongs to no call.
func (b *Baseline) HasBackground() bool {
	return b.HasJobs() || slices.ContainsFunc(b.last.work, func(w Work) bool { return w.Call == request.NoCall })
}

// IsTangled reports whether some request cannot be put down to one of the calls that were open.
func (b *Baseline) IsTangled() bool {
	return slices.ContainsFunc(b.last.work, func(w Work) bool { return w.Call == request.SeveralCalls })
}

// Missing names the background effects that the accepted writes of a run should have caused, and have not so far.
func (b *Baseline) Missing(t *Traffic) (names []string) {
	const rounding = 0.01
	due := map[Route]float64{}
	for _, c := range t.acceptedWrites() {
		for route, n := range b.jobs[c.Name] {
			due[route] += float64(n) / float64(b.writes[c.Name])
		}
	}
	ofCalls := b.last.count(func(w Work) bool { return w.isEffect() && !w.isJob() })
	jobs, all, polls := t.count(Work.isJob), t.count(Work.isEffect), t.count(Work.isPoll)
	for route, n := range due {
		done := max(jobs[route], all[route]-ofCalls[route]) // a job may have fallen within a call
		if done < int(n+rounding) && b.polls[route]+polls[route] == 0 {
			names = append(names, route.String())
		}
	}
	slices.Sort(names)
	return names
}

// Doubled names the effects that a run has had more often than each run without faults.
func (b *Baseline) Doubled(t *Traffic) (names []string) {
	counts := t.count(Work.isEffect)
	for route, usual := range b.stable {
		if counts[route] > usual {
			names = append(names, route.String())
		}
	}
	slices.Sort(names)
	return names
}
