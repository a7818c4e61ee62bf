package activity

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestStack_ShowsTheInnermostActivityWhileItLasts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var s Stack
		want := func(text string) {
			t.Helper()
			if got := s.Current(); got != text {
				t.Errorf("got %q, want %q", got, text)
			}
		}
		endStudy := s.Begin("a study")
		endWait := s.Wait("a leader", 10*time.Second)
		want("a study")
		time.Sleep(3 * time.Second)
		want("waiting for a leader, at most 7 s more")
		time.Sleep(8 * time.Second)
		want("waiting for a leader, beyond the usual limit")
		endWait()
		endWatch := s.Linger("watching")
		want("a study")
		time.Sleep(shortWait)
		endStudy()
		want("watching")
		endWatch()
		want("")
	})
}

func TestAbout(t *testing.T) {
	for d, want := range map[time.Duration]string{
		time.Millisecond: "about 1 s", 14100 * time.Millisecond: "about 14 s", 150 * time.Second: "about 3 min",
	} {
		if got := About(d); got != want {
			t.Errorf("%v: got %q, want %q", d, got, want)
		}
	}
}
