package view

import (
	"errors"
	"io/fs"
	"slices"
	"sort"
	"time"

	"whitewater/internal/evidence/crash"
	"whitewater/internal/runfolder"
)

// Limits of Run.Printed, for each node.
const (
	linesBefore     = 10
	linesAfter      = 8
	maxPrintedRunes = 400
)

// growth is how one file of output grew. Older folders have none.
type growth []size

type size struct {
	bytes int64
	at    time.Duration
}

// growths returns the growth of each file, by its path in the folder.
func (r *reader) growths() map[string]growth {
	all := map[string]growth{}
	err := runfolder.Each(r.folder, runfolder.PrintedFile, func(p runfolder.Printed) {
		all[p.File] = append(all[p.File], size{p.Bytes, r.since(p.Mono)})
	})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.run.missing("The times of the nodes' output are incomplete: %v.", err)
	}
	return all
}

// timeOf returns a time by which the byte at an offset had been written.
func (g growth) timeOf(offset int64) (at time.Duration, known bool) {
	if i := sort.Search(len(g), func(i int) bool { return g[i].bytes > offset }); i < len(g) {
		return g[i].at, true
	}
	return 0, false
}

func (g growth) sizeAt(at time.Duration) int64 {
	if i := sort.Search(len(g), func(i int) bool { return g[i].at > at }); i > 0 {
		return g[i-1].bytes
	}
	return 0
}

// printedAround returns the last lines of each node before a moment and its first ones after it, by time.
func (r *Run) printedAround(at time.Duration) (lines []Line) {
	var chosen []int
	for _, n := range r.Nodes {
		var own []int
		var before []string
		for i, line := range r.Logs {
			if line.From != n.ID || line.Level == "debug" || line.Text == "" {
				continue
			}
			if own = append(own, i); line.At <= at {
				before = append(before, line.Text)
			}
		}
		center := len(before)
		if c, found := crash.OfExit(before); found && at-r.Logs[own[c.First-1]].At < time.Second {
			if center = c.First - 1; c.Kind != crash.Crash { // stack traces would push the reason out
				center = min(c.Last, center+linesBefore)
			}
		}
		chosen = append(chosen, own[max(0, center-linesBefore):min(len(own), center+linesAfter)]...)
	}
	slices.Sort(chosen)
	for _, i := range chosen {
		line := r.Logs[i]
		if runes := []rune(line.Text); len(runes) > maxPrintedRunes {
			line.Text = string(runes[:maxPrintedRunes]) + "…"
		}
		lines = append(lines, line)
	}
	return lines
}

// Printed is what the nodes printed around a failure, by time.
type Printed struct {
	At            *time.Duration // nil: the failure has no single moment, so these are the last lines
	Before, After []Line
}

// printed returns nil if no check has failed, or no node has printed anything.
func (r *Run) printed(failed *Check) *Printed {
	if failed == nil {
		return nil
	}
	at := r.Took
	if failed.At != nil {
		at = *failed.At
	} else if len(r.Logs) > 0 {
		at = r.Logs[len(r.Logs)-1].At
	}
	lines := r.printedAround(at)
	if len(lines) == 0 {
		return nil
	}
	n := sort.Search(len(lines), func(i int) bool { return lines[i].At > at })
	return &Printed{failed.At, lines[:n], lines[n:]}
}
