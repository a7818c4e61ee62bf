package activity

import (
	"fmt"
	"math"
	"slices"
	"sync"
	"time"
)

// shortWait is how long a wait stays hidden. Most end sooner, and would only make the terminal flicker.
const shortWait = time.Second

// Stack has the activities that have begun and not ended. Several goroutines may use it. A nil Stack drops them.
type Stack struct {
	mu   sync.Mutex
	open []*entry
}

type entry struct {
	text     string
	shown    time.Time // it is hidden before that
	deadline time.Time // zero: nothing is counted down
}

// Begin shows a text until end is called.
func (s *Stack) Begin(text string) (end func()) {
	return s.push(&entry{text: text})
}

// Wait shows what the run waits for, and counts its time limit down, until end is called.
func (s *Stack) Wait(what string, limit time.Duration) (end func()) {
	now := time.Now()
	return s.push(&entry{text: "waiting for " + what, shown: now.Add(shortWait), deadline: now.Add(limit)})
}

// Linger is like Begin for something that is usually over at once.
func (s *Stack) Linger(text string) (end func()) {
	return s.push(&entry{text: text, shown: time.Now().Add(shortWait)})
}

func (s *Stack) push(e *entry) (end func()) {
	if s == nil {
		return func() {}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open = append(s.open, e)
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.open = slices.DeleteFunc(s.open, func(other *entry) bool { return other == e })
	}
}

// Current describes the innermost activity; "" if there is none.
func (s *Stack) Current() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	for _, e := range slices.Backward(s.open) {
		switch {
		case now.Before(e.shown):
		case e.deadline.IsZero():
			return e.text
		case now.Before(e.deadline):
			return fmt.Sprintf("%s, at most %s more", e.text, Span(e.deadline.Sub(now)))
		default: // some waits get more time while the system makes progress
			return e.text + ", beyond the usual limit"
		}
	}
	return ""
}

// Span writes a time in seconds, and from two minutes on in minutes. It rounds up.
func Span(d time.Duration) string {
	if d < 2*time.Minute {
		return fmt.Sprintf("%.0f s", math.Ceil(d.Seconds()))
	}
	return fmt.Sprintf("%.0f min", math.Ceil(d.Minutes()))
}

// About writes an estimate, which is at least a second.
func About(d time.Duration) string {
	return "about " + Span(max(d.Round(time.Second), time.Second))
}
