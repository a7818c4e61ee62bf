package terminal

import (
	"errors"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestWarnings_StandOnceInEachOutput(t *testing.T) {
	warned := runfolder.Result{Scenario: "crash", Verdict: check.Pass, Warnings: []runfolder.Warning{{Check: "recovery", Text: "look\x1bhere"}}}
	for _, results := range [][]runfolder.Result{{warned}, {warned, {Scenario: "calm", Verdict: check.Pass}}} {
		var plain, quiet, junit, summary, annotations strings.Builder
		for _, screen := range []*Terminal{NewTerminal(&plain, Style{}), NewTerminal(&quiet, Style{Brief: true})} {
			for _, r := range results {
				screen.Ended(r)
			}
			screen.Summary(results, "runs", 0)
		}
		NewTerminal(&annotations, Style{}).Annotate(results)
		if err := errors.Join(WriteJUnit(&junit, results), WriteMarkdown(&summary, results, "runs")); err != nil {
			t.Fatal(err)
		}
		for _, out := range []*strings.Builder{&plain, &quiet, &junit, &summary, &annotations} {
			if strings.Count(out.String(), "look here") != 1 {
				t.Errorf("got:\n%s", out)
			}
		}
		if named := strings.Contains(quiet.String(), "warning: crash: recovery"); named != (len(results) > 1) {
			t.Errorf("got:\n%s", &quiet)
		}
	}
}
