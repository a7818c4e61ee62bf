package kv

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/pkg/harness/load"
)

// lossyRun has one write that survives, and then 1,090 during a cut that none of three nodes has in the end.
func lossyRun(kind load.Kind, revisions uint64) *check.Run {
	run := &check.Run{Faults: []check.Fault{{Kind: check.FaultPartition, From: int64(23 * time.Second), To: int64(40 * time.Second)}}}
	for i := range 1091 {
		at := 23 + float64(i)/100
		if i == 0 {
			at = 1
		}
		op := checktest.OK(i+1, "c1", kind, "k", at, at+0.005)
		run.History = append(run.History, checktest.Wrote(op, fmt.Sprintf("v%d;", i), revisions*uint64(i+1), 0))
	}
	for i := range 3 {
		read := checktest.OK(2000+i, "f1", load.Get, "k", 67, 68)
		read.Final, read.Found, read.Output, read.Revision = true, true, "v0;", revisions
		run.History = append(run.History, read)
	}
	return run
}

func TestDurability_DatesAndCountsEachLostWrite(t *testing.T) {
	for _, kind := range []load.Kind{load.Put, load.Append} {
		for revisions := range uint64(2) {
			run := lossyRun(kind, revisions)
			f := Durability().Judge(t.Context(), run)
			text := checktest.Show(f)
			if f.Verdict != check.Fail || f.Count != 1090 || f.When != run.History[1].Return || f.Seen != int64(68*time.Second) || f.Operations[0] != 2 {
				t.Errorf("%s: count %d, when %d, seen %d: %s", kind, f.Count, f.When, f.Seen, text)
			}
			if !strings.Contains(f.Summary, "1090 acknowledged writes") || strings.Count(strings.Join(f.Evidence, ""), "(k, v1;)") != 1 ||
				strings.Contains(text, "no fault active") || strings.Contains(text, "revision 0") {
				t.Errorf("%s: %s", kind, text)
			}
		}
	}
}

func TestExactlyOnce_LeavesLostWritesToDurability(t *testing.T) {
	f := ExactlyOnce().Judge(t.Context(), lossyRun(load.Append, 0))
	if f.Verdict != check.Fail || len(f.Operations) > 0 || len(f.Evidence) != 2 || !strings.Contains(f.Summary, "1090") {
		t.Errorf("finding: %s", checktest.Show(f))
	}
}

func TestDurability_AbsentKey(t *testing.T) {
	put := func(id int, index uint64) load.Operation {
		return checktest.Wrote(checktest.OK(id, "c1", load.Put, "k", float64(id), float64(id)+0.5), fmt.Sprint("v", id), index, 0)
	}
	for revisions := range uint64(2) {
		remove, final := checktest.Wrote(checktest.OK(2, "c1", load.Delete, "k", 2, 2.5), "", 2*revisions, 0), checktest.OK(9, "f1", load.Get, "k", 9, 10)
		remove.Found, final.Final = true, true
		if f := Durability().Judge(t.Context(), &check.Run{History: []load.Operation{put(1, revisions), remove, final}}); f.Verdict != check.Pass {
			t.Errorf("deleted: %s", checktest.Show(f))
		}
		f := Durability().Judge(t.Context(), &check.Run{History: []load.Operation{put(1, revisions), remove, put(3, 3*revisions), put(4, 4*revisions), final}})
		if !slices.Equal(f.Operations, []int{3, 4}) {
			t.Errorf("written after the delete: operations %v: %s", f.Operations, checktest.Show(f))
		}
	}
}
