package runner

import (
	"testing"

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
