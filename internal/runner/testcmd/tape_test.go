package testcmd

import (
	"testing"
	"time"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

func TestTape_CountsTheWaitForAConnection(t *testing.T) {
	var present tape
	present.begin()
	for i, connecting := range []time.Duration{0, 2 * time.Second, time.Hour} { // the last began in an earlier try
		r := asked("http", "GET /orders", request.OK, "200")
		r.Connecting = connecting
		r.Sent = present.began + int64(i)*int64(3*time.Second)
		r.Ended = r.Sent
		present.add(r)
	}
	if try, _ := present.end(); try.Slowest != 2*time.Second || try.Served != 2*time.Second || try.Idle != 3*time.Second {
		t.Errorf("%+v", try)
	}
}

func TestTape_TakesAReplyThatIsCutOffForAnError(t *testing.T) {
	for name, replied := range map[string]int64{"lost": 1, "half": 0} {
		b := suiteBed(t, "true")
		b.tape.begin()
		r := asked("http", "GET /orders", request.Open, "")
		r.Sent = record.Monotonic()
		r.ReplyBegan = true
		r.Replied = replied
		b.o.Open = func(int64) []request.Record { return []request.Record{r} }
		if isCalling := b.HasSuiteCalled(r.Sent + 1); isCalling != (name == "lost") {
			t.Errorf("%s: the suite counts as calling: %t", name, isCalling)
		}
		if try := b.endTry(); len(try.Stops) != 1 || !try.Stops[0].Refused {
			t.Errorf("%s: %+v", name, try)
		}
	}
}
