package shrink

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/network/request"
)

// A step waits so long for its request while the lists are halved, and so long in the end, when it must also hit on a busy machine.
const hastyWait, generousWait = 2 * time.Second, 10 * time.Second

// removeEntries reduces a plan of faults at requests. A run that passes by chance keeps entries that are not needed, so it goes over the
// rest again, with more rounds if that is long.
func (s *shrinker) removeEntries(ctx context.Context, left []*entry) {
	left = s.narrow(ctx, left)
	for {
		before := len(left)
		left = s.halve(ctx, left)
		if len(left) <= 1 || len(left) == before && len(left) <= 2*few || s.best.length >= maxLength || !s.hasTime(latePart) {
			break
		}
		if len(left) > 2*few {
			s.best.length *= 2
		}
	}
	s.best = s.best.having(left, generousWait)
}

// narrow tries the choices that mostly suffice. Their runs are also shorter than those of halves.
func (s *shrinker) narrow(ctx context.Context, all []*entry) []*entry {
	choices := likelyChoices(all)
	var smaller []candidate
	for _, choice := range choices {
		smaller = append(smaller, s.best.having(choice, hastyWait))
	}
	for i, t := range s.untilFailure(ctx, smaller) {
		if t != nil && t.Failed {
			s.accept(*t)
			return struck(choices[i], t.Faults)
		}
	}
	return all
}

// likelyChoices returns the follow-ups with the last hits of their callers before them, and then each step alone, the longest first.
func likelyChoices(all []*entry) (choices [][]*entry) {
	var chains []*entry
	for i, e := range all {
		if i == 0 || e.step != all[i-1].step {
			choices = append(choices, nil)
		}
		step := &choices[len(choices)-1]
		if *step = append(*step, e); e.followUp {
			own := slices.DeleteFunc(slices.Clone(*step), func(other *entry) bool { return other.From.String() != e.From.String() })
			chains = append(chains, without(own[max(0, len(own)-1-few):], chains)...)
		}
	}
	slices.SortStableFunc(choices, longestFirst)
	return slices.DeleteFunc(slices.Insert(choices, 0, chains), func(choice []*entry) bool { return len(choice) == 0 || len(choice) == len(all) })
}

func longestFirst(a, b []*entry) int { return len(b) - len(a) }

// halve tries to do without the longest parts of the entries, and divides each that is needed. That takes about 2k log n runs for k entries of n.
// The follow-ups are a part of their own, so that they stay with whichever half leads to them.
func (s *shrinker) halve(ctx context.Context, left []*entry) []*entry {
	followUps := slices.DeleteFunc(slices.Clone(left), func(e *entry) bool { return !e.followUp })
	parts := [][]*entry{without(left, followUps), followUps}
	for s.hasTime(lastPart) {
		if parts = removable(parts, left); len(parts) == 0 {
			break
		}
		slices.SortStableFunc(parts, longestFirst)
		var smaller []candidate
		for _, part := range parts[:min(len(parts), s.o.Parallel)] {
			smaller = append(smaller, s.best.having(without(left, part), hastyWait))
		}
		var untried, divided [][]*entry
		for i, t := range s.untilFailure(ctx, smaller) {
			switch {
			case t == nil:
				untried = append(untried, parts[i])
			case t.Failed:
				s.accept(*t)
				left = struck(without(left, parts[i]), t.Faults)
			default:
				divided = append(divided, halves(parts[i])...)
			}
		}
		parts = slices.Concat(untried, parts[len(smaller):], divided)
	}
	return left
}

// removable returns what is left of some parts. One without which nothing would hit is divided at once.
func removable(parts [][]*entry, left []*entry) (all [][]*entry) {
	for _, part := range parts {
		part = without(part, without(part, left))
		rest := without(left, part)
		if len(part) > 1 && !slices.ContainsFunc(rest, func(e *entry) bool { return !e.followUp }) {
			all = append(all, halves(part)...)
		} else if len(part) > 0 {
			all = append(all, part)
		}
	}
	return all
}

// trimEntries removes the repetition and the keys that the failure does not need. Most need none, so it first removes them all.
func (s *shrinker) trimEntries(ctx context.Context) {
	each := []simplification{oneRound}
	for i := range s.best.entries() {
		each = append(each, editEntry(i, func(e *entry) { e.Finds = "" }), editEntry(i, func(e *entry) {
			if e.Then.Breaks() || e.Then.Is(request.Late, request.LateReply) { // the others would never end
				e.For = 0
			}
		}))
	}
	each = slices.DeleteFunc(each, func(change simplification) bool {
		_, applies := change(s.best)
		return !applies
	})
	if len(each) > 1 {
		each = slices.Insert(each, 0, together(slices.Clone(each)))
	}
	for _, change := range each {
		if c, applies := change(s.best); applies && s.hasTime(latePart) {
			s.acceptIfSure(ctx, c, simplifyingRuns)
		}
	}
}

func editEntry(i int, edit func(*entry)) simplification {
	return func(c candidate) (candidate, bool) {
		all := c.entries()
		before := *all[i]
		edit(all[i])
		return c.having(all, 0), all[i].For != before.For || all[i].Finds != before.Finds
	}
}
