package recording

import (
	"testing"

	"whitewater/internal/network/request"
)

func TestRequests_HaveThePhaseInWhichTheyEnd(t *testing.T) {
	var l Requests
	l.add(request.Record{})
	l.Enter(request.Checking)
	l.add(request.Record{})
	if len(l.unwritten) != 2 || l.unwritten[0].Phase != "" || l.unwritten[1].Phase != request.Checking {
		t.Errorf("got %+v", l.unwritten)
	}
}

func TestRequests_ObserversSeeThoseThatAreOnlyCounted(t *testing.T) {
	var l Requests
	seen := 0
	l.Follow(func(request.Record) { seen++ })
	for range maxUnwritten + 3 {
		l.add(request.Record{})
	}
	if seen != maxUnwritten+3 || len(l.unwritten) != maxUnwritten || l.missed != 3 {
		t.Errorf("%d seen, %d kept, %d missed", seen, len(l.unwritten), l.missed)
	}
}
