package runner

import (
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/system"
)

func TestWatcher_NamesWaitsWithoutSecrets(t *testing.T) {
	w := &watcher{waits: map[string]string{}}
	w.wait("web", "status 7")
	w.wait("db", "ping -p open-sesame:\nrefused")
	w.wait("mq", "status 1")
	w.wait("mq", "")
	var got string
	report := hidingSecrets(func(p Progress) { got = p.Waiting }, &system.System{Secrets: map[string]string{"PASSWORD": "open-sesame"}})
	report(Progress{Waiting: describeWaits(w.waits)})
	if want := "db: ping -p XXXXXXXXXXX: refused; and for web: status 7"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWatcher_AnOutlookEndsWithItsActivity(t *testing.T) {
	w := &watcher{}
	want := func(text string) {
		t.Helper()
		if got := w.outlook(); got != text {
			t.Errorf("got %q, want %q", got, text)
		}
	}
	w.Enter("hold", 0, []check.Fault{{Name: "cut"}})
	want("")
	w.count()
	w.showSuiteAsLoad(14 * time.Second)
	want("at the step hold, under cut; the suite is the load, about 14 s for each pass")
	endWait := w.doing.Begin("a wait")
	want("at the step hold, under cut; a wait")
	endWait()
	w.Enter("final", 0, nil)
	end := w.doing.Begin("the last checks")
	w.Enter("skip", 0, nil)
	w.Explain("a check has failed", "skipped 4m of 1h")
	want("skipped 4m of 1h")
	w.Enter("final", 0, nil)
	want("the last checks")
	w.EndExplanation()
	want("the last checks")
	end()
	want("")
}
