package main

import (
	"fmt"
	"os"
	"strings"
	"time"
)

const (
	rowPlanted = "planted"
	rowFixed   = "fixed"
	rowShrunk  = "shrunk"
	rowKnown   = "known"
	rowSound   = "sound"
	rowCurrent = "current"
	// rowRepaired has the fixed releases of rowKnown, and is measured with it.
	rowRepaired = "repaired"
)

func rows() []string {
	return []string{rowPlanted, rowFixed, rowShrunk, rowKnown, rowSound, rowCurrent}
}

const (
	plantedLimit  = 3 * time.Minute
	knownLimit    = 15 * time.Minute
	repairedLimit = 5 * time.Minute // at least
	soundLimit    = 30 * time.Minute
)

// cell is one hunt.
type cell struct {
	target
	row   string
	seed  uint
	limit time.Duration
	flags []string // of the hunt, besides its seed, limit and folder
}

func (c cell) String() string { return fmt.Sprintf("%s %s seed %d", c.row, c.name, c.seed) }

func untilFirstFailure() []string { return []string{"--first", "--shrink-for=0"} }

// cellsOf returns the cells of a row, seed by seed.
func cellsOf(row string, o options) (cells []cell, err error) {
	c, seeds := cell{row: row, limit: plantedLimit, flags: untilFirstFailure()}, o.seeds
	shrink := "--shrink-for=" + o.shrinkFor.String()
	var targets []target
	switch row {
	case rowPlanted:
		targets, err = plantedBugs()
	case rowFixed:
		targets, err = plantedBugs()
		c.flags = append(c.flags, "--strategy=fixed")
	case rowShrunk:
		targets, err = plantedBugs()
		c.flags = []string{"--first", shrink}
	case rowKnown:
		targets, c.limit = knownBugs(o), knownLimit
	case rowSound:
		targets, c.limit, c.flags, seeds = soundSystems(o), soundLimit, []string{"--shrink-for=0"}, seeds[:1]
	case rowCurrent:
		targets, c.limit, c.flags, seeds = currentReleases(o), soundLimit, []string{shrink}, seeds[:1]
	default:
		err = fmt.Errorf("--rows %s: the rows are %s", row, strings.Join(rows(), ", "))
	}
	for _, c.seed = range seeds {
		for _, c.target = range targets {
			cells = append(cells, c)
		}
	}
	return cells, err
}

func plantedBugs() (targets []target, err error) {
	text, err := os.ReadFile("found/planted/bugs.txt")
	if err != nil {
		return nil, fmt.Errorf("%w: run this from the root of the repository", err)
	}
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		for _, name := range strings.Fields(line) {
			targets = append(targets, target{name: name, args: []string{"found/planted/black-box.yaml", "--arg=--mutant=" + name}})
		}
	}
	return targets, nil
}
