package hunt

import (
	"slices"
	"time"

	"whitewater/internal/plan/stage"
)

// Activity is a run that is under way.
type Activity struct {
	stage.Progress
	Name  string // such as "run 7"; "": it serves the shrinking or the control of a failure
	Began time.Time
}

// follow lists a run in the hunt's progress until done is called. The run must call report.
func (h *Hunt) follow(name string) (report func(stage.Progress), done func()) {
	a := &Activity{Name: name, Began: time.Now()}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.activities = append(h.activities, a)
	report = func(now stage.Progress) {
		h.mu.Lock()
		defer h.mu.Unlock()
		if now.Purpose != a.Purpose { // a follow-up has begun
			a.Began = time.Now()
		}
		a.Progress = now
	}
	done = func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.activities = slices.DeleteFunc(h.activities, func(other *Activity) bool { return other == a })
	}
	return report, done
}
