package judge

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// warnings returns what deserves a look in a run, whatever its verdict is.
func (j *judgment) warnings(findings []check.Finding) []runfolder.Warning {
	return slices.Concat(j.steady.warnings(), j.suite.warnings(), warningsOfChecks(findings))
}

func warningsOfChecks(findings []check.Finding) (all []runfolder.Warning) {
	for _, f := range findings {
		for _, note := range f.Notes {
			all = append(all, runfolder.Warning{Check: f.Check, Text: note, When: f.When})
		}
	}
	return all
}
