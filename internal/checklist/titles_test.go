package checklist_test

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
)

func TestKindsOf_ChoosesEachFaultByItsTitle(t *testing.T) {
	records, runs := checklisttest.SuiteRuns(3, checklisttest.Shop()...)
	listWith := func(kinds ...string) []listed.Fault {
		faults, _ := survey.List(checklisttest.Source(checklisttest.Repertoire(t, kinds...), records, runs))
		return faults
	}
	isChecked := map[string]bool{}
	for _, f := range listWith() {
		if isChecked[f.Title] {
			continue
		}
		isChecked[f.Title] = true
		var kinds []string
		for value := range strings.SplitSeq(f.Title, ",") {
			more, err := listed.KindsOf(value)
			if err != nil {
				t.Fatal(err)
			}
			kinds = append(kinds, more...)
		}
		if !slices.ContainsFunc(listWith(kinds...), func(other listed.Fault) bool { return other.Title == f.Title }) {
			t.Errorf("--faults %q means %q, and that list lacks the fault", f.Title, kinds)
		}
	}
}

func TestKindsOf_KeepsSignsAndOtherNames(t *testing.T) {
	for value, want := range map[string]string{
		"-not-done": "-lose", "+rate limit": "+throttle", "lose-reply": "lose-reply", "-late-reply": "-late-reply", "partition": "partition",
		"start-without-my-db": "kill partition",
		"-many-resets":        "",
	} {
		got, err := listed.KindsOf(value)
		if strings.Join(got, " ") != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q (%v), want %q", value, got, err, want)
		}
	}
}
