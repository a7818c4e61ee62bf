package hunt

import (
	"testing"
	"time"

	"whitewater/internal/campaign/huntfolder"
)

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
