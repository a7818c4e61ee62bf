package checklist_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/checklist"
)

// whileHalving is a moment between the failure of the first round and the naming of its fault.
const whileHalving = 15 * time.Second

func TestList_NamesTheFaultOfAnInterruptedRoundInItsPlace(t *testing.T) {
	folder := huntFolder(t)
	w := world{bugs: []bug{bugAt("twice", charge)}, change: oneCopy, ctrlC: whileHalving}
	w.call(t, folder)
	var ending strings.Builder
	err := wantList(t, folder, check.Fail, listed.Failed).WriteEnding(&ending)
	if err != nil || !strings.Contains(ending.String(), " survived, none blamed for a failure, ") {
		t.Errorf("%v:\n%s", err, &ending)
	}

	w.ctrlC = 0
	w.call(t, folder)
	h := wantList(t, folder, check.Fail, listed.Failed, chargeLost)
	if len(h.Failures) != 1 || h.Failures[0].Runs != h.Failed || h.Failed < 2 {
		t.Errorf("%d runs have failed, and the failures are %+v", h.Failed, h.Failures)
	}
}

func TestList_CtrlCMakesALastCheckpoint(t *testing.T) {
	const inFirstRound = startTime + 9*stepTime/2
	for cause, hasTicks := range map[error]bool{checklist.ErrLastCheckpoint: true, context.Canceled: false} {
		folder := listFolder(t, 1, 1)
		took := world{change: oneCopy, ctrlC: inFirstRound, cause: cause}.call(t, folder)
		h := wantList(t, folder, check.Unknown, listed.Failed)
		if (h.Checklist.Count(listed.Survived) > 0) != hasTicks || took > inFirstRound+stepTime+checkTime {
			t.Errorf("%v: %d have survived after %v", cause, h.Checklist.Count(listed.Survived), took)
		}
	}
}
