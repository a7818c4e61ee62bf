package campaignfolder

import (
	"cmp"
	"slices"

	"whitewater/internal/check"
)

// distinct returns one record for each run number, in the order of At, with New counted over all of them. Of the records of a run that
// was repeated, it keeps the one that says most. Only a run that failed with several causes keeps several records, one for each.
// It reuses the memory of runs.
func distinct(runs []Run) []Run {
	slices.SortStableFunc(runs, func(a, b Run) int {
		return cmp.Or(cmp.Compare(a.Number, b.Number), cmp.Compare(b.weight(), a.weight()), cmp.Compare(a.At, b.At))
	})
	kept, first := runs[:0], 0 // kept[first:] have the same number
	for _, r := range runs {
		switch {
		case len(kept) == 0 || kept[first].Number != r.Number:
			first, kept = len(kept), append(kept, r)
		case r.Verdict == check.Fail && !slices.ContainsFunc(kept[first:], func(k Run) bool { return k.Cause == r.Cause }):
			kept = append(kept, r)
		default:
			kept[first].Declared = slices.Concat(kept[first].Declared, r.Declared)
			kept[first].NewAims = slices.Concat(kept[first].NewAims, r.NewAims)
			kept[first].Functions = kept[first].Functions.join(r.Functions)
			n := &kept[first].New
			*n = Reached{slices.Concat(n.States, r.New.States), slices.Concat(n.Lines, r.New.Lines), slices.Concat(n.Points, r.New.Points)}
		}
	}
	slices.SortStableFunc(kept, func(a, b Run) int { return cmp.Compare(a.At, b.At) })
	states, lines, points, functions := seen{}, seen{}, seen{}, Coverage{}
	for i, r := range kept {
		if r.Functions != nil {
			r.Functions.New = functions.Add(r.Functions.New)
		}
		kept[i].New = Reached{states.add(r.New.States), lines.add(r.New.Lines), points.add(r.New.Points)}
	}
	return kept
}

// weight orders the records of one run by how much they say.
func (r Run) weight() (weight int) {
	switch {
	case r.Verdict == check.Fail && !r.Known:
		return 7
	case r.recurs():
		return 6
	case r.Verdict == check.Fail:
		weight = 2
	case r.Verdict == check.Pass:
		weight = 1
	}
	if r.Identified {
		weight += 3
	}
	return weight
}

type seen map[string]bool

// add returns the names that are new.
func (s seen) add(names []string) (added []string) {
	for _, name := range names {
		if !s[name] {
			s[name], added = true, append(added, name)
		}
	}
	return added
}
