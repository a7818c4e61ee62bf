package listdriver

import (
	"strings"
	"testing"

	"whitewater/internal/campaign/listed"
)

func TestDriver_ASiteWithoutAVerdictKeepsItsOwnResult(t *testing.T) {
	for _, wrongAt := range []int{0, 1} {
		items := lostReplies(1)
		items[0].Sites = append(items[0].Sites, listed.Site{Request: items[0].Aim.Name, Call: "POST /other", Times: 1})
		w := newWorld(t, optionsOf(t), items, nil)
		tasks := w.entries[0].tasks
		tasks[1-wrongAt].result = listed.Result{Standing: listed.Unjudged, Text: "no request came", Folder: "of the other site"}
		tasks[1-wrongAt].Standing = listed.Unjudged
		w.traitOf = func(*try) trait {
			if len(w.made) == 0 {
				return wrong
			}
			return missed
		}
		e := w.finish().Entries()[0]
		if e.Standing != listed.Unjudged || len(e.Sightings) == 0 {
			t.Errorf("wrong at site %d: the fault has %+v", wrongAt, e)
		}
		showsWrongResult := strings.Contains(e.Text, "no new system could confirm")
		hasItsRun := e.Folder == e.Name()
		if showsWrongResult != (wrongAt == 0) || hasItsRun != (wrongAt == 0) {
			t.Errorf("wrong at site %d: the fault shows %q with the run %q", wrongAt, e.Text, e.Folder)
		}
	}
}
