package shrink

import (
	"cmp"
	"context"
	"slices"
	"time"
)

const (
	few = 4 // the most faults of a small plan

	// A guess can become the best after so many failures, and needs no more runs after so many.
	proven, settled = 2, 4
)

// guess is a candidate that may fail, with what the runs of its shape have shown.
type guess struct {
	candidate
	doubt        int // from 1; a guess with twice the doubt gets half the runs
	size, faults int // the size counts the episodes

	runs, failed int
	exposure     time.Duration // of the runs that have ended
	pending      time.Duration // the lengths of those under way
	example      trial         // the last that has failed
}

// rank is lowest for the guess that runs next. After a failure, a guess gets several runs in a row.
func (g *guess) rank() float64 {
	return float64(g.doubt*(1+g.runs)) / float64(1+5*g.failed)
}

// usual returns how long a guess runs for each failure, or 0 if it has not failed often enough.
func (g *guess) usual() time.Duration {
	if g.failed < proven {
		return 0
	}
	return g.exposure / time.Duration(g.failed)
}

// done reports whether more runs of a guess would tell little: it has failed often, or would have by now if it failed as soon as the best.
func (g *guess) done(best *guess) bool {
	chances := 1 + g.failed
	refuted := best.usual() > 0 && g.runs >= 2*chances && g.exposure+g.pending >= ample*best.usual()*time.Duration(chances)
	return refuted || g.failed >= settled
}

// pool has the guesses so far, one for each shape.
type pool struct {
	all      []*guess
	byShape  map[string]*guess
	bearable time.Duration // a guess that needs longer for a failure cannot be shown to be reliable in the time that is left for that
}

// add returns the pool's guesses with the shapes of these.
func (p *pool) add(guesses ...*guess) (own []*guess) {
	slices.SortStableFunc(guesses, func(a, b *guess) int { return a.doubt - b.doubt })
	for _, g := range guesses {
		shape := g.shape()
		if p.byShape[shape] == nil {
			_, episodes := g.owners()
			g.size, g.faults = episodes+len(g.once), faultsIn(slices.Concat(g.once, g.steps))
			p.byShape[shape], p.all = g, append(p.all, g)
		}
		p.byShape[shape].doubt = min(p.byShape[shape].doubt, g.doubt)
		own = append(own, p.byShape[shape])
	}
	return own
}

// compare puts the better of two proven guesses first. It has few faults, then fails soon enough, and only then is the smaller. So the
// removal of a fault that makes a failure much more frequent is taken back.
func (p *pool) compare(a, b *guess) int {
	return cmp.Or(
		cmp.Compare(max(a.faults, few), max(b.faults, few)),
		cmp.Compare(max(a.usual(), p.bearable), max(b.usual(), p.bearable)),
		cmp.Compare(a.size, b.size),
	)
}

// best returns the best proven guess. Among equals, or if none is proven, that is the one so far.
func (p *pool) best(soFar *guess) *guess {
	for _, g := range p.all {
		if g.usual() > 0 && (soFar.usual() == 0 || p.compare(g, soFar) < 0) {
			soFar = g
		}
	}
	return soFar
}

// rivals returns the guesses that are worth runs: the smaller forms of the best, and all small ones for as long as it is large or slow.
// The best itself is among them unless it is known to fail and too large to stay.
func (p *pool) rivals(best *guess, smaller []*guess) []*guess {
	wanting := best.faults > few || best.usual() > p.bearable
	return slices.DeleteFunc(slices.Clone(p.all), func(g *guess) bool {
		rival := slices.Contains(smaller, g) || g.faults <= few && (wanting || g == best) || g == best && g.usual() == 0
		return !rival || g.done(best)
	})
}

// removeEpisodes looks for a better candidate with fewer episodes, again and again. It returns how long the best runs for each failure,
// or 0 if nothing has failed again.
func (s *shrinker) removeEpisodes(ctx context.Context) time.Duration {
	p, length := pool{byShape: map[string]*guess{}, bearable: s.lengthWithin(s.budget/2) / 3}, s.best.length
	smaller := p.add(s.best.fewerEpisodes(s.result.Example.Suspect)...)
	best := p.add(&guess{candidate: s.best, doubt: 2})[0]
	next := func() (candidate, bool) {
		rivals := p.rivals(best, smaller)
		if len(rivals) == 0 || s.o.Left() < s.reserve() {
			return candidate{}, false
		}
		g := slices.MinFunc(rivals, func(a, b *guess) int { return cmp.Compare(a.rank(), b.rank()) })
		g.length = length * time.Duration(min(1+g.runs/2, 6)) // a rare failure needs rounds, not starts
		g.runs, g.pending = g.runs+1, g.pending+g.length
		return g.candidate, true
	}
	for shrunk := true; shrunk; {
		shrunk = false
		s.run(ctx, next, func(t trial) bool {
			g, before := p.byShape[t.of.shape()], best
			if g.exposure, g.pending = g.exposure+t.Took, g.pending-t.of.length; t.Failed {
				g.failed, g.example = g.failed+1, t
			}
			if best = p.best(best); best != before || g == best && t.Failed && g.failed == proven {
				s.accept(best.example)
				smaller = p.add(best.fewerEpisodes(best.example.Suspect)...)
			}
			shrunk = best.size < before.size && before.faults > few // the runs under way are then of little use
			return !shrunk
		})
		for _, g := range p.all {
			g.pending = 0
		}
	}
	return best.usual()
}

// reserve returns the time that the removal leaves for what follows. A plan with many faults is of little use, however reliable it is.
func (s *shrinker) reserve() time.Duration {
	if Faults(s.result.Plan) > few {
		return s.budget / 5
	}
	return s.budget / 2
}
