package trial

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/system"
	"whitewater/internal/trial/known"
)

func exitWithHint(above string) check.Finding {
	return check.Finding{Check: plan.FindExit, Verdict: check.Fail, Kind: check.KindCrash, Said: "Is it running?", Above: above}
}

func TestSymptomOf_NamesTheErrorAboveAHint(t *testing.T) {
	s := SymptomOf(exitWithHint("port 5432 refused"))
	if s.Cause != "crash: port * refused … Is it running?" || s.Former != "crash: Is it running?" {
		t.Errorf("the cause is %q, and was %q", s.Cause, s.Former)
	}
	if !s.Is(SymptomOf(exitWithHint("port 5433 refused")).Identity) {
		t.Error("another port makes another failure")
	}
	if s.Is(SymptomOf(exitWithHint("denied")).Identity) {
		t.Error("two errors are one failure")
	}
	if !s.Is(Identity{Cause: s.Former, Broad: s.Former, Key: s.Former}) {
		t.Error("it is not the failure that an earlier release has stored")
	}
}

func TestSymptomOf_AnEntryAcceptsOneErrorOrTheHint(t *testing.T) {
	sightings := SymptomOf(exitWithHint("port 5432 refused")).After(&system.System{}, nil).Sightings
	for failed, want := range map[string]bool{
		"crash: port * refused … Is it running?": true,
		"crash: Is it running?":                  true,
		"crash: denied … Is it running?":         false,
	} {
		if got := (known.List{{Fault: "*", Failed: failed}}).Covers(sightings); got != want {
			t.Errorf("%q: got %v", failed, got)
		}
	}
}

func TestSymptoms_KeepsTwoErrorsWithOneHint(t *testing.T) {
	f := exitWithHint("refused")
	f.More = []check.Finding{exitWithHint("refused"), exitWithHint("denied")}
	if got := Symptoms([]check.Finding{f}); len(got) != 2 {
		t.Errorf("the symptoms are %+v", got)
	}
}

func TestSymptoms_ALaterExitHasItsOwnTime(t *testing.T) {
	for _, c := range []struct{ first, later, want int64 }{{10, 30, 30}, {10, 0, 10}, {0, 30, 0}} {
		f := exitWithHint("refused")
		f.When = c.first
		f.More = []check.Finding{exitWithHint("denied")}
		f.More[0].When = c.later
		if got := Symptoms([]check.Finding{f}); got[0].Shown != c.first || got[1].Shown != c.want {
			t.Errorf("%+v: shown at %d and %d", c, got[0].Shown, got[1].Shown)
		}
	}
}

func TestSymptoms_KeepsASilentCrashAfterASilentExit(t *testing.T) {
	silent := func(how string) check.Finding {
		return check.Finding{Check: plan.FindExit, Verdict: check.Fail, Kind: check.KindCrash, Summary: how + ", without any output"}
	}
	f := silent("exit status 1")
	f.More = []check.Finding{silent("exit status 1"), silent("signal: segmentation fault")}
	if got := Symptoms([]check.Finding{f}); len(got) != 2 {
		t.Errorf("the symptoms are %+v", got)
	}
}
