package tabulate

import (
	"math"
	"slices"
	"strings"
)

// Median returns NaN if there are no values.
func Median(values []float64) float64 {
	if len(values) == 0 {
		return math.NaN()
	}
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// Row returns a line of a table. Its cells stay text.
func Row(cells ...string) string {
	plain := strings.NewReplacer("|", `\|`, "\n", " ", "<", `\<`)
	line := "|"
	for _, text := range cells {
		line += " " + plain.Replace(text) + " |"
	}
	return line + "\n"
}

// Head returns the first two lines of a table.
func Head(cells ...string) string {
	return Row(cells...) + Row(slices.Repeat([]string{"---"}, len(cells))...)
}
