package shrink

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/request"
)

// A step waits so long for its request while the lists are halved, and so long in the end, when it must also hit on a busy machine.
const hastyWait, generousWait = 2 * time.Second, 10 * time.Second

// removeEntries reduces a plan of faults at requests. A run that passes by chance keeps entries that are not needed, so it goes over the
// rest again, with more rounds if that is long.
func (s *shrinker) removeEntries(ctx context.Context, left []*entry) {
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

// halve tries to do without a part of the entries, and divides each part that is needed. That takes about 2k log n runs for k entries of n.
// The follow-ups are a part of their own, so that they stay with whichever half leads to them.
func (s *shrinker) halve(ctx context.Context, left []*entry) []*entry {
	followUps := slices.DeleteFunc(slices.Clone(left), func(e *entry) bool { return !e.followUp })
	parts := [][]*entry{without(left, followUps), followUps}
	for s.hasTime(lastPart) {
		if parts = removable(parts, left); len(parts) == 0 {
			break
		}
		var smaller []candidate
		for _, part := range parts {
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
		parts = append(untried, divided...)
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
