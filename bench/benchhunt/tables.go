package main

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/bench/tabulate"
)

// tables returns the results as Markdown, with a section for each row that has any.
func tables(all []result) string {
	var b strings.Builder
	for _, row := range slices.Insert(rows(), slices.Index(rows(), rowKnown)+1, rowRepaired) {
		of := slices.DeleteFunc(slices.Clone(all), func(r result) bool { return r.Row != row })
		if len(of) == 0 {
			continue
		}
		fmt.Fprintf(&b, "## %s\n\n", row)
		switch row {
		case rowPlanted, rowFixed:
			bySeed(&b, of, result.timeText)
			fmt.Fprintf(&b, "%s%s\n\n", foundText(of), comparedText(of, all))
		case rowShrunk:
			bySeed(&b, of, result.shrunkText)
			fmt.Fprintf(&b, "%s\n\n", smallText(of))
		default:
			byHunt(&b, of)
		}
	}
	return b.String()
}

// bySeed writes a table with a line for each bug and a column for each seed.
func bySeed(b *strings.Builder, row []result, text func(result) string) {
	var names []string
	var seeds []uint
	for _, r := range row {
		names, seeds = append(names, r.Name), append(seeds, r.Seed)
	}
	slices.Sort(names)
	slices.Sort(seeds)
	seeds = slices.Compact(seeds)
	head := []string{"bug"}
	for _, seed := range seeds {
		head = append(head, fmt.Sprint("seed ", seed))
	}
	b.WriteString(tabulate.Head(head...))
	for _, name := range slices.Compact(names) {
		line := make([]string, len(seeds))
		for column, seed := range seeds {
			if i := indexOf(row, row[0].Row, name, seed); i >= 0 {
				line[column] = text(row[i])
			}
		}
		b.WriteString(tabulate.Row(append([]string{name}, line...)...))
	}
	b.WriteString("\n")
}

// byHunt writes a table with a line for each hunt.
func byHunt(b *strings.Builder, row []result) {
	slices.SortStableFunc(row, func(x, y result) int { return strings.Compare(x.Name, y.Name) })
	b.WriteString(tabulate.Head("system", "version", "seed", "limit", "first failure", "runs", "unknown", "failures"))
	for _, r := range row {
		b.WriteString(tabulate.Row(r.Name, r.Version, fmt.Sprint(r.Seed), secondsText(r.Limit), r.timeText(), fmt.Sprint(r.Runs), fmt.Sprint(r.Unknown), r.failuresText()))
	}
	b.WriteString("\n")
}

func secondsText(seconds float64) string {
	return fmt.Sprint(time.Duration(seconds*float64(time.Second)).Round(100*time.Millisecond).Seconds(), " s")
}

func (r result) timeText() string {
	switch {
	case r.found():
		return secondsText(r.seconds())
	case len(r.Failures) > 0: // in a run that began in time
		return fmt.Sprintf("none in %s, one at %s", secondsText(r.Limit), secondsText(r.Failures[0].At))
	}
	return "none in " + secondsText(r.Limit)
}

func (r result) failuresText() string {
	var texts []string
	for _, f := range r.Failures {
		texts = append(texts, f.Cause+": "+f.Summary)
	}
	if len(texts) == 0 {
		return "no failure"
	}
	return strings.Join(texts, "; ")
}

func (r result) shrunkText() string {
	switch {
	case len(r.Failures) == 0:
		return r.timeText()
	case r.Failures[0].Smallest == nil:
		return "not shrunk"
	}
	f := r.Failures[0]
	return fmt.Sprintf("faults %d to %d, fails %d of %d", f.Found.Faults, f.Smallest.Faults, f.Smallest.Failed, f.Smallest.Tried)
}

// foundText sums up a row of planted bugs.
func foundText(row []result) string {
	hunts, always := 0, map[string]bool{}
	var times, limits []float64
	for _, r := range row {
		earlier, seen := always[r.Name]
		always[r.Name] = r.found() && (earlier || !seen)
		times, limits = append(times, r.seconds()), append(limits, r.Limit)
		if r.found() {
			hunts++
		}
	}
	bugs := 0
	for _, found := range always {
		if found {
			bugs++
		}
	}
	limit := secondsText(slices.Max(limits))
	if slices.Min(limits) < slices.Max(limits) {
		limit = secondsText(slices.Min(limits)) + " to " + limit
	}
	return fmt.Sprintf("Found in %d of %d hunts, and %d of %d bugs with every seed. Median %s; a miss counts as the limit of %s.",
		hunts, len(row), bugs, len(always), secondsText(tabulate.Median(times)), limit)
}

// comparedText compares the cells of a row with those of rowPlanted. Both times of a pair are cut off at the shorter of their limits.
func comparedText(row, all []result) string {
	var ratios []float64
	var sum, plantedSum float64
	for _, r := range row {
		if i := indexOf(all, rowPlanted, r.Name, r.Seed); i >= 0 && r.Row != rowPlanted {
			limit := min(r.Limit, all[i].Limit)
			own, planted := min(r.seconds(), limit), min(all[i].seconds(), limit)
			ratios, sum, plantedSum = append(ratios, own/planted), sum+own, plantedSum+planted
		}
	}
	if len(ratios) == 0 {
		return ""
	}
	return fmt.Sprintf(" In %d pairs with %s, this row took %.2f times as long in all; the median ratio is %.2f.",
		len(ratios), rowPlanted, sum/plantedSum, tabulate.Median(ratios))
}

// smallText sums up rowShrunk.
func smallText(row []result) string {
	const maxFaults, minFailedOfTen = 4, 8
	var failures, small, reliable int
	for _, r := range row {
		if len(r.Failures) == 0 {
			continue
		}
		failures++
		if e := r.Failures[0].Smallest; e != nil && e.Faults <= maxFaults {
			small++
			if e.Tried > 0 && 10*e.Failed >= minFailedOfTen*e.Tried {
				reliable++
			}
		}
	}
	return fmt.Sprintf("Of %d failures, %d shrank to at most %d faults. %d of these fail in at least %d0 %% of their runs.",
		failures, small, maxFaults, reliable, minFailedOfTen)
}
