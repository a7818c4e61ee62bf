package campaignview

import (
	"cmp"
	"slices"

	"whitewater/internal/report/brief"
)

// maxFunctions limits the names on the page.
const maxFunctions = 20_000

// coverage is the functions of all packages.
type coverage struct {
	All, Reached int
	Packages     []packageCoverage // those with functions that were never reached
}

type packageCoverage struct {
	Name         string
	All, Reached int
	Never        brief.List[string]
}

func (p packageCoverage) Missed() int { return p.All - p.Reached }

// coverage puts the most used packages first. A gap there says more than a library that the system never needs.
func (v *View) coverage() (c coverage) {
	for name, functions := range v.Coverage {
		p := packageCoverage{Name: name, All: len(functions)}
		for function, reached := range functions {
			if reached {
				p.Reached++
			} else {
				p.Never.Shown = append(p.Never.Shown, function)
			}
		}
		if c.All, c.Reached = c.All+p.All, c.Reached+p.Reached; p.Missed() > 0 {
			c.Packages = append(c.Packages, p)
		}
	}
	slices.SortFunc(c.Packages, func(a, b packageCoverage) int { return cmp.Or(b.Reached-a.Reached, cmp.Compare(a.Name, b.Name)) })
	left := maxFunctions
	for i, p := range c.Packages {
		slices.Sort(p.Never.Shown)
		c.Packages[i].Never = brief.Cut(p.Never.Shown, left)
		left = max(0, left-p.Missed())
	}
	return c
}
