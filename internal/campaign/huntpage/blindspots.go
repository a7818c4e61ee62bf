package huntpage

import (
	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/runfolder"
)

// blindSpots returns what the checklist does not cover; nothing if there is no list.
func (h *Hunt) blindSpots() []blindspot.Spot {
	if h.Checklist == nil {
		return nil
	}
	return h.Checklist.NotCovered(h.Manifest)
}

// gapOf words a blind spot. Its names are cut short, and its remedy is not.
func gapOf(s blindspot.Spot) runfolder.Gap {
	return runfolder.Gap{Name: "not covered: " + s.What, Text: line(firstFew(s.Names)) + ". " + s.Remedy}
}

func (h *Hunt) gaps() (all []runfolder.Gap) {
	for _, s := range h.blindSpots() {
		all = append(all, gapOf(s))
	}
	return all
}

// blindCount is what the last line says of them.
func (h *Hunt) blindCount() string {
	if n := len(h.blindSpots()); n > 0 {
		return ", " + count(n, "blind spot")
	}
	return ""
}
