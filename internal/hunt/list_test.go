package hunt_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// showRequests leaves the records of a shop in which no fault hits anything.
func showRequests(dir string) (*runfolder.Folder, error) {
	folder, err := runfolder.Create(dir, runfolder.Manifest{}, runfolder.Description{})
	if err != nil {
		return nil, err
	}
	records, _ := checklisttest.SuiteRuns(3, checklisttest.Shop()...)
	var text bytes.Buffer
	for _, r := range records {
		err = errors.Join(err, json.NewEncoder(&text).Encode(r))
	}
	return folder, errors.Join(
		err, os.WriteFile(folder.Path(runfolder.RequestsFile), text.Bytes(), 0o644), os.WriteFile(folder.Path(runfolder.JournalFile), nil, 0o644),
		folder.WriteJSON(runfolder.RequestTotalsFile, checklisttest.Totals(records)),
	)
}

func TestHunt_SearchesAfterItsList(t *testing.T) {
	for name, c := range map[string]struct {
		fault       string
		search      time.Duration
		isEmpty     bool
		least, most int // drawn plans
	}{
		"for the rest of its time":     {"lose-reply", 10 * time.Minute, false, 2, 10},
		"not if the list has taken it": {"lose-reply", time.Second, false, 0, 0},
		"once after an empty list":     {"partition", time.Second, true, 1, 1},
	} {
		t.Run(name, func(t *testing.T) {
			folder := newFolder(t, 1, 1)
			drawn := 0
			synctest.Test(t, func(t *testing.T) {
				runner := &trialtest.Script{OnRun: func(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
					if !s.Stepwise {
						drawn++
						return trialtest.Finding(), sleep.For(ctx, time.Minute)
					}
					if drawn > 0 {
						t.Error("a run of the list follows a drawn plan")
					}
					run, err := showRequests(s.Dir)
					err = errors.Join(err, sleep.For(ctx, 5*time.Second))
					if err == nil {
						s.NextRound(run)
					}
					return trialtest.Finding(), err
				}}
				o := optionsWith(folder, runner)
				o.Repertoire = checklisttest.Repertoire(t, c.fault)
				o.For = c.search
				if _, _, err := run(t.Context(), t, o); err != nil {
					t.Fatal(err)
				}
			})
			list, err := folder.Checklist()
			if err != nil || list == nil || (len(list.Entries) == 0) != c.isEmpty {
				t.Fatalf("the list is %+v (%v)", list, err)
			}
			if untried := list.Count(listed.Untried); drawn < c.least || drawn > c.most || (drawn > 0 && untried > 0) {
				t.Errorf("%d plans were drawn, and %d faults are not yet tried", drawn, untried)
			}
		})
	}
}
