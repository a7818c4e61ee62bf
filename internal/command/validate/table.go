package validate

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/plan"
	"whitewater/internal/system"
)

// Result says whether an ability works.
type Result string

// The results of a row.
const (
	Works       Result = "works"
	Fails       Result = "FAILS"
	Unknown     Result = "unknown"       // it is described, but the run could not show whether it works
	Undescribed Result = "not described" // the system file does not claim it
	Untried     Result = "not tried"     // it is described, but this cluster or workload has no use for it
)

// Row is what was seen of one ability.
type Row struct {
	Name    string
	Result  Result
	Seen    string
	Advice  string         // what to write in the system file; "": nothing
	Ability system.Ability // what scenarios call it; "": all need it, or none

	isLate bool // it fails only because one failover took too long, which can be chance
}

// Table has a row for each ability.
type Table []Row

// Has reports whether a row has this result.
func (t Table) Has(r Result) bool {
	return slices.ContainsFunc(t, func(row Row) bool { return row.Result == r })
}

// nameWidth is fixed, because the first rows are printed before the names of the last are known.
const nameWidth = 22

// Write prints the table. For an ability that is missing, it names those scenarios of the catalogue that need it.
func (t Table) Write(w io.Writer, sys *system.System, catalogue []*plan.Plan) error {
	for _, row := range t {
		lines := []string{row.Seen, row.Advice}
		if row.Result == Fails || row.Result == Undescribed {
			lines = append(lines, opens(row.Ability, sys, catalogue))
		}
		name, result := row.Name, row.Result
		for _, line := range slices.DeleteFunc(lines, func(l string) bool { return l == "" }) {
			if _, err := fmt.Fprintf(w, "%-*s  %-*s  %s\n", nameWidth, name, len(Undescribed), result, oneLine(line)); err != nil {
				return err
			}
			name, result = "", ""
		}
	}
	return nil
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// opens names the scenarios that could run with one more ability. If there are none, it names general ones that need others too.
func opens(a system.Ability, sys *system.System, catalogue []*plan.Plan) string {
	var alone, together []string
	for _, p := range catalogue {
		if p.Part != "" || p.ExpectFail != nil || plan.LimitsErrors(p) || !slices.Contains(p.Needs(sys), a) {
			continue
		}
		if others := slices.DeleteFunc(p.Missing(sys), func(m string) bool { return m == system.DescribeLack(sys, a) }); len(others) == 0 {
			alone = append(alone, p.Name)
		} else if p.Failover != 0 {
			together = append(together, p.Name)
		}
	}
	switch {
	case len(alone) > 0:
		return "that adds the scenarios: " + some(alone)
	case len(together) > 0:
		return "with other keys, that adds the scenarios: " + some(together)
	}
	return ""
}

func some(names []string) string {
	const most = 4
	if len(names) <= most+1 {
		return strings.Join(names, ", ")
	}
	return phrase.AndMore(strings.Join(names[:most], ", "), len(names)-most)
}

// WithoutDisks gives the reason in the table of a plan without disk faults.
func (t Table) WithoutDisks(why error) Table {
	for i, row := range t {
		if row.Name == rowDisk {
			t[i] = Row{Name: rowDisk, Result: Unknown, Seen: why.Error(), Advice: "if the system has a setting for ordinary file calls, use it"}
		}
	}
	return t
}
