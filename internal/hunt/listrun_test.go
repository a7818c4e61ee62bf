package hunt

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/hunt/checklist/checklisttest"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/runfolder"
)

func TestListRun_CountsItsFaultsWithinARound(t *testing.T) {
	board := checklist.NewBoard(checklisttest.Drawer(t).System, nil)
	board.Add(checklist.Item{Kind: checklist.Kill, Place: "api", Service: "api"}, checklist.Item{Kind: checklist.Kill, Place: "db", Service: "db"})
	round := board.Next(checklist.Demand{HasStarted: true})
	folder, err := runfolder.Create(filepath.Join(t.TempDir(), "1"), runfolder.Manifest{}, runfolder.Description{})
	if err != nil {
		t.Fatal(err)
	}
	first := check.Fault{Name: round.Steps[0].Name, Kind: check.FaultKill, From: 1, To: 2}
	line, err := json.Marshal(runfolder.Entry{Fault: &runfolder.NumberedFault{Fault: first}})
	if err := errors.Join(err, os.WriteFile(folder.Path(runfolder.JournalFile), append(line, '\n'), 0o644)); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		r := &listRun{course: course{hunt: &Hunt{list: &listing{board: board}}}, rounds: []*checklist.Round{round}}
		r.countMade(ctx, folder.Dir)
	})
	if all, left := board.Count(); all != 2 || left != 1 {
		t.Errorf("%d of %d faults are left, want 1 of 2", left, all)
	}
}

func TestList_FirstShrinksARoundOnlyUntilAFaultIsNamed(t *testing.T) {
	round := huntfolder.Failure{Cause: "hang"}
	h := &Hunt{o: Options{OnlyList: true, First: true, Control: true, ShrinkFor: time.Minute}, list: &listing{}, failures: []huntfolder.Failure{round}}
	h.o.Folder = &huntfolder.Folder{}
	h.unexplained = &unexplained{}
	if !h.hasUnexplained() || !h.needsShrinking(round) || !h.needsControl(round) {
		t.Error("the only finding is left as it is")
	}
	h.failures = append(h.failures, huntfolder.Failure{Cause: "twice", Item: "api → pay: POST /charges: reply lost"})
	if h.hasUnexplained() || h.needsShrinking(round) || h.needsControl(round) {
		t.Error("the list goes on after its first named fault")
	}
}
