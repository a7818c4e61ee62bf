package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/evidence/churn"
	"whitewater/internal/runfolder"
)

const (
	stripWidth   = 200 // in the units of the picture; index.html has it too
	narrowestBar = 1.0
	labelWidth   = 8   // of one letter
	mostBars     = 200 // of each kind; more would not be seen
)

// strip is a small picture of who led when, with the faults below it.
type strip struct {
	KnowsLeaders bool // false: the system has none, several at a time, or does not name them
	Leaders      []bar
	Faults       []bar
}

// bar is a time in a strip.
type bar struct {
	X, Width string
	Colour   int
	Label    string // "": it does not fit
	Title    string
}

// drawStrip draws the time of a run's load. It returns nil if there is nothing to draw.
func drawStrip(r runfolder.Result) *strip {
	if r.End <= r.Start {
		return nil
	}
	reigns := reignsOf(r)
	s := &strip{KnowsLeaders: len(reigns) > 0}
	for _, reign := range reigns {
		if reign.To > r.Start && len(s.Leaders) < mostBars {
			b := barOf(r, reign.From, reign.To, reign.Node, fmt.Sprintf("%s led in term %d", reign.Node, reign.Term))
			b.Colour = colourOfNode(reign.Node)
			s.Leaders = append(s.Leaders, b)
		}
	}
	for _, f := range r.Faults[:min(len(r.Faults), mostBars)] {
		s.Faults = append(s.Faults, barOf(r, f.From, cmp.Or(f.To, r.End), "", f.String()))
	}
	if len(s.Leaders)+len(s.Faults) == 0 {
		return nil
	}
	return s
}

// reignsOf returns who led when. Of nodes without events, only the elections are known, so each of them leads until the next.
func reignsOf(r runfolder.Result) []churn.Reign {
	hasGroups := slices.ContainsFunc(r.Leaders, func(l runfolder.Leader) bool { return l.Group != "" })
	if r.Churn != nil || hasGroups {
		return r.Reigns
	}
	var reigns []churn.Reign
	for i, l := range r.Leaders {
		if l.Mono > r.End {
			break
		}
		if i > 0 {
			reigns[i-1].To = l.Mono
		}
		reigns = append(reigns, churn.Reign{Node: l.Node, Term: l.Term, From: l.Mono, To: r.End})
	}
	return reigns
}

func barOf(r runfolder.Result, from, to int64, label, title string) bar {
	since := func(mono int64) time.Duration { return time.Duration(min(max(mono, r.Start), r.End) - r.Start) }
	scale := stripWidth / since(r.End).Seconds()
	width := max(narrowestBar, scale*(since(to)-since(from)).Seconds())
	b := bar{
		X:     fmt.Sprintf("%.1f", min(scale*since(from).Seconds(), stripWidth-narrowestBar)),
		Width: fmt.Sprintf("%.1f", width),
		Title: fmt.Sprintf("%s, %.2f to %.2f s", title, since(from).Seconds(), since(to).Seconds()),
	}
	if width >= float64(labelWidth*(len(label)+1)) {
		b.Label = label
	}
	return b
}

// colourOfNode gives n1 the first colour, as its report does. A name without a number gets the first, too.
func colourOfNode(node string) int {
	number := 1
	_, _ = fmt.Sscan(node[len(strings.TrimRight(node, "0123456789")):], &number) // it stays 1 after an error
	return 1 + (max(number, 1)-1)%colours
}
