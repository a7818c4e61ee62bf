package listpage

import (
	"fmt"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
)

func TestReadHistories_StayBoundedAndKeepWhatExplainsTheGravestMark(t *testing.T) {
	folder := &campaignfolder.Folder{Dir: t.TempDir()}
	list := &campaignfolder.Checklist{}
	add := func(standing listed.Standing) string {
		e := listed.Result{Fault: listed.Fault{Title: fmt.Sprint(len(list.Entries))}, Standing: standing}
		list.Entries = append(list.Entries, e)
		for run := 1; run <= maxSteps+1; run++ {
			if err := folder.AddDecision(listed.Decision{Fault: e.Name(), Run: run, Standing: standing}); err != nil {
				t.Fatal(err)
			}
			standing = listed.Survived
		}
		return e.Name()
	}
	for range maxPageSteps/maxSteps + 1 {
		add(listed.Survived)
	}
	warned := add(listed.Warned)
	histories, err := ReadHistories(folder, list)
	if err != nil {
		t.Fatal(err)
	}
	steps := 0
	for _, h := range histories {
		steps += len(h.Shown)
	}
	if steps != maxPageSteps {
		t.Errorf("the page has %d steps, want %d", steps, maxPageSteps)
	}
	if h := histories[warned]; len(h.Shown) != maxSteps || h.More != 1 || h.Shown[0].Standing != listed.Warned {
		t.Errorf("the history of the warning is %+v", h)
	}
}
