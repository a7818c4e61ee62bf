package listpage

import (
	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// BlindSpots returns what the checklist does not cover; nothing if there is no list.
func (l *List) BlindSpots() []blindspot.Spot {
	if l.Checklist == nil {
		return nil
	}
	return l.Checklist.NotCovered(l.Manifest)
}

// gapOf words a blind spot. Its names are cut short, and its remedy is not.
func gapOf(s blindspot.Spot) runfolder.Gap {
	return runfolder.Gap{Name: "not covered: " + s.What, Text: brief.Line(brief.FirstFew(s.Names)) + ". " + s.Remedy}
}

// Gaps returns the blind spots in the form that a scenario's result has.
func (l *List) Gaps() (all []runfolder.Gap) {
	for _, s := range l.BlindSpots() {
		all = append(all, gapOf(s))
	}
	return all
}

// BlindCount is what the last line says of the blind spots.
func (l *List) BlindCount() string {
	if n := len(l.BlindSpots()); n > 0 {
		return ", " + brief.Count(n, "blind spot")
	}
	return ""
}
