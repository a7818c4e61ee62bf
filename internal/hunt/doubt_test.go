package hunt_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
)

func excused(excuse string) []check.Finding {
	return []check.Finding{{Check: "recovery", Verdict: check.Unknown, Excuse: excuse, Summary: "the worker is stuck"}}
}

// finished runs a script, and returns the summary that the hunt would have if its time had ended then.
func finished(t *testing.T, folder *campaignfolder.Folder, known string, script ...[]check.Finding) campaignfolder.Summary {
	t.Helper()
	ctx, o := scripted(t, folder, script...)
	if known != "" {
		o.Known = []*regexp.Regexp{regexp.MustCompile(known)}
		if err := folder.SetKnown([]string{known}); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, err := run(ctx, t, o); err != nil {
		t.Fatal(err)
	}
	if err := folder.SetSearch(campaignfolder.Search{End: campaignfolder.Finished}); err != nil {
		t.Fatal(err)
	}
	s, err := folder.Summary()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestHunt_RepeatsAPlanInDoubt(t *testing.T) {
	type script = [][]check.Finding
	stuck, busy := excused("no-promised-time"), excused("busy-host")
	for name, c := range map[string]struct {
		script       script // after three runs that pass
		known        string
		want         check.Verdict
		runs, listed int
	}{
		"it recurs":            {script{stuck, stuck}, "", check.Unknown, 1, 1},
		"in the second repeat": {script{stuck, nil, stuck}, "", check.Unknown, 1, 1},
		"a listed one":         {script{stuck, stuck, stuck, nil}, "", check.Unknown, 3, 1},
		"noise":                {script{stuck, nil, nil}, "", check.Pass, 1, 0},
		"a repeat fails":       {script{busy, failing("recovery", "stuck")}, "", check.Fail, 1, 0},
		"a busy host":          {script{busy, busy, busy, nil}, "", check.Pass, 1, 0},
		"always on that plan":  {script{busy, busy, busy, busy}, "", check.Unknown, 1, 1},
		"known":                {script{stuck, nil}, "^recovery$", check.Pass, 2, 0},
		"no time to repeat":    {script{stuck}, "", check.Unknown, 1, 0},
		"not tested":           {script{excused(""), nil}, "", check.Pass, 2, 0},
	} {
		s := finished(t, newFolder(t, 1, 1), c.known, append(script{nil, nil, nil}, c.script...)...)
		if s.Verdict != c.want || s.Runs != 3+c.runs || len(s.InDoubt) != c.listed {
			t.Errorf("%s: %+v", name, s)
		}
	}
}

func TestHunt_ADoubtSurvivesAMergeAndHidesNoFailure(t *testing.T) {
	stuck := excused("no-promised-time")
	first, second := newFolder(t, 1, 2), newFolder(t, 2, 2)
	finished(t, first, "", nil, stuck, stuck)
	finished(t, second, "", nil, nil)
	merged, err := campaignfolder.Merge(t.TempDir(), []*campaignfolder.Folder{first, second}, "")
	if err != nil {
		t.Fatal(err)
	}
	s, err := merged.Summary()
	if err != nil || s.Verdict != check.Unknown || len(s.InDoubt) != 1 || s.InDoubt[0].Excuse != "no-promised-time" {
		t.Fatalf("%+v, %v", s, err)
	}
	if _, err := os.Stat(filepath.Join(merged.FailureDir(s.InDoubt[0].Cause), "found.yaml")); err != nil {
		t.Error(err)
	}
	if s := finished(t, first, "", failing("recovery", "dead")); s.Verdict != check.Fail || len(s.Failures) != 1 || len(s.InDoubt) != 1 {
		t.Errorf("continued: %+v", s)
	}
	if s := finished(t, first, "stuck|dead", nil); s.Verdict != check.Pass || len(s.Known) != 2 {
		t.Errorf("listed as known: %+v", s)
	}
}
