package hunt_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// claiming hunts in a shard whose runs show these standings, by the message of the property.
func claiming(t *testing.T, shard int, runs ...map[string]runfolder.Standing) *campaignfolder.Folder {
	t.Helper()
	script, properties := make([][]check.Finding, len(runs)), make([][]runfolder.Property, len(runs)+1)
	for i, standings := range runs {
		for message, s := range standings {
			properties[i] = append(properties[i], runfolder.Property{Check: "assertions", Message: message, Outcome: s})
			if s == runfolder.Broken {
				script[i] = append(script[i], check.Finding{Check: "assertions", Verdict: check.Fail, Kind: check.KindProperty, Said: message})
			}
		}
	}
	ctx, runner := scriptedRunner(t, script...)
	o := optionsWith(newFolder(t, shard, 2), runner)
	plain := runner.OnRun
	o.Known = []*regexp.Regexp{regexp.MustCompile("assertions: rule 1")}
	runner.OnRun = func(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
		outcome, err := plain(ctx, s)
		if len(properties) > 0 {
			outcome.Result.Properties, properties = properties[0], properties[1:]
		}
		return outcome, err
	}
	if err := o.Folder.SetKnown([]string{o.Known[0].String()}); err != nil {
		t.Fatal(err)
	}
	if _, _, err := run(ctx, t, o); err != nil {
		t.Fatal(err)
	}
	return o.Folder
}

func TestHunt_TalliesPropertiesOverShards(t *testing.T) {
	type standings = map[string]runfolder.Standing
	first := claiming(t, 1,
		standings{"rule 1": runfolder.Held, "retried": runfolder.NeverTrue, "idle": runfolder.NotReached},
		standings{"rule 1": runfolder.Broken, "retried": runfolder.NeverTrue, "idle": runfolder.NeverTrue})
	second := claiming(t, 2, standings{"retried": runfolder.Held, "wrote": runfolder.Excused}, standings{"rule 1": runfolder.Broken, "rule 2": runfolder.Broken})
	merged, err := campaignfolder.Merge(t.TempDir(), []*campaignfolder.Folder{first, second, first}, "")
	if err != nil {
		t.Fatal(err)
	}
	s, err := merged.Summary()
	if err != nil || len(s.Failures) != 1 || s.Failures[0].Cause != "assertions: rule 2" {
		t.Fatalf("%v; failures: %+v", err, s.Failures)
	}
	var got []string
	for _, p := range s.Properties {
		got = append(got, fmt.Sprint(p.Message, ": ", p.Outcome, " ", p.Known, p.Held, p.Broken, p.NeverTrue))
	}
	want := []string{"rule 1: broken true 1 2 0", "rule 2: broken false 0 1 0", "idle: never reached false 0 0 1", "wrote: excused false 0 0 0", "retried: held false 1 0 2"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
