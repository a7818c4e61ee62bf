package skip

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestProgress_GivesUpOnlyWhatWouldTakeLong(t *testing.T) {
	for _, c := range []struct {
		gained, left time.Duration // in the last minute; of the skip
		want         string
	}{
		{time.Hour, 5 * time.Hour, "<nil>"},
		{0, time.Second, "<nil>"},
		{time.Second, time.Hour, "it ticked for 15s"},
		{time.Minute, 24 * time.Hour, "it ticked so often that the rest would take"},
	} {
		p := progress{patience: Patience, since: time.Now().Add(-time.Minute), held: map[Obstacle]time.Duration{{What: "it ticked"}: 1, {What: tracerWorks}: 8}}
		if got := fmt.Sprint(p.check(c.gained, c.left)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
