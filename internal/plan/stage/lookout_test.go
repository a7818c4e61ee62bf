package stage

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/network"
	"whitewater/internal/runfolder"
)

// Even the shortest fault of links gets a look, other faults get none, and a way is recorded once for each fault.
func TestLookout(t *testing.T) {
	var text bytes.Buffer
	s := &Stage{Journal: runfolder.NewJournal(&text)}
	s.Lookout = NewLookout(func(time.Time) ([]cluster.Bypass, error) {
		return []cluster.Bypass{{From: "n1", To: "n2", Number: 7}}, nil
	}, s.Journal)
	kill, cut := &Entry{number: 0}, &Entry{number: 1, OnLinks: network.OnLinks{Affected: []cluster.Link{{From: "n1", To: "n2"}}}}
	s.Record(kill, cut)
	cut.To = 1
	s.Record(cut)
	s.Lookout.Close()
	if got := text.String(); strings.Count(got, `"bypass"`) != 1 || !strings.Contains(got, `{"fault":1,"from":"n1","to":"n2","number":7}`) {
		t.Errorf("journal:\n%s", got)
	}
}
