package listed

import "slices"

// Which of two results counts? That question has four answers, by what is compared.

// Standings returns all, the gravest last. This order is for showing results, and for remembering them. A known finding is above a
// fault without a verdict, because it is a failure that has happened.
func Standings() []Standing {
	return []Standing{Untried, NotApplicable, Survived, Warned, Unjudged, LeftOut, Known, Failed}
}

// Gravity returns its index in [Standings].
func (s Standing) Gravity() int { return slices.Index(Standings(), s) }

// RankAmongSites orders the sites of one fault: the highest gives the fault its result. A site that is open keeps the fault open, unless
// another has failed. A known finding is below a site without a verdict, or it would let a list pass that has not judged that site.
func (s Standing) RankAmongSites() int {
	return slices.Index([]Standing{NotApplicable, Survived, Warned, Known, Unjudged, LeftOut, Untried, Failed}, s)
}

// RankWhileOpen orders what a fault has shown so far, if its list ends before all its sites are judged. The rank is 0 for a result that
// says nothing about the whole fault, such as a tick at one site. A failure that could not be confirmed is highest, because it may be a bug.
func (r Result) RankWhileOpen() int {
	switch {
	case r.InDoubt:
		return 4
	case r.IsPartial && r.Standing == Unjudged:
		return 3
	case r.Standing == Known:
		return 2
	case r.Standing == Warned:
		return 1
	}
	return 0
}

// RankAmongShards orders the results that several folders have for one fault. An unjudged fault is below all verdicts, because a list
// that is continued tries it again.
func (r Result) RankAmongShards() int {
	if r.Standing == Unjudged && !r.InDoubt {
		return 1
	}
	return 2 * r.Standing.Gravity()
}
