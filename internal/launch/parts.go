package launch

import (
	"whitewater/internal/base/plural"
	"whitewater/internal/report/terminal"
)

// parts separates the catalogue's scenarios that expect a failure from the others. It returns nil unless a run has both kinds.
func parts(all []Scenario) []terminal.Part {
	var sound, broken []string
	for _, one := range all {
		switch {
		case one.ExpectFail == nil:
			sound = append(sound, one.Name+one.settings)
		case one.Own: // it may expect a real bug
			return nil
		default:
			broken = append(broken, one.Name+one.settings)
		}
	}
	if len(sound) == 0 || len(broken) == 0 {
		return nil
	}
	return []terminal.Part{
		{Scenarios: sound, Heading: "Correct nodes, " + plural.Count(len(sound), "scenario") + ". Each passes if the cluster keeps its promises."},
		{Scenarios: broken, Heading: "Expected failures, " + plural.Count(len(broken), "scenario") + ". Each has a planted bug or a wrong setup, and passes if a check catches that."},
	}
}

// rowNames returns the names that the results of the scenarios will have.
func rowNames(all []Scenario) (names []string) {
	for _, one := range all {
		names = append(names, one.Arg()+one.settings)
	}
	return names
}
