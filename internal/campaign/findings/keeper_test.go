package findings

import (
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
)

func TestKeeper_FirstShrinksARoundOnlyUntilAFaultIsNamed(t *testing.T) {
	round := campaignfolder.Failure{Cause: "hang"}
	k, err := Open(Options{Folder: &campaignfolder.Folder{Dir: t.TempDir()}, First: true, Control: true, ShrinkFor: time.Minute}, nil, new(idle))
	if err != nil {
		t.Fatal(err)
	}
	k.WantsFault = true
	k.unexplained = &unexplained{}
	hasWork := k.NextWork() != nil
	k.failures = []campaignfolder.Failure{round}
	if !hasWork || !k.needsShrinking(round) || !k.needsControl(round) {
		t.Error("the only finding is left as it is")
	}
	k.failures = []campaignfolder.Failure{round, {Cause: "twice", Item: "api → pay: POST /charges: reply lost", Smallest: &campaignfolder.Example{}}}
	if k.NextWork() != nil {
		t.Error("the list goes on after its first named fault")
	}
}

// idle is a campaign that makes no run.
type idle struct{ Campaign }

func (idle) Lock()                 {}
func (idle) Unlock()               {}
func (idle) HasCostlyStarts() bool { return false }
