package hunt

import (
	"time"

	"whitewater/internal/check"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/plan/fault"
	"whitewater/internal/request"
)

// maxAims bounds the actions at requests that a hunt keeps track of.
const maxAims = 10_000

// requests is what a hunt knows about the requests between services.
type requests struct {
	aims     []draw.Aim
	index    map[request.Aim]int
	timeouts map[string]time.Duration // see draw.Known
}

func newRequests() requests {
	return requests{index: map[request.Aim]int{}, timeouts: map[string]time.Duration{}}
}

// learn returns the aims that are new.
func (r *requests) learn(aims []request.Aim) (fresh []request.Aim) {
	for _, a := range aims {
		if _, known := r.index[a]; !known && len(r.aims) < maxAims {
			r.index[a], r.aims, fresh = len(r.aims), append(r.aims, draw.Aim{Aim: a}), append(fresh, a)
		}
	}
	return fresh
}

func (r *requests) planned(list *fault.Requests) {
	for _, one := range list.Each {
		if i, known := r.index[one.Aim()]; known {
			r.aims[i].Planned++
		}
	}
}

func (r *requests) hit(aims []request.Aim) {
	for _, a := range aims {
		if i, known := r.index[a]; known {
			r.aims[i].Hit++
		}
	}
}

// note learns from the faults of a run, and returns the aims that they have hit.
func (r *requests) note(faults []check.Fault) (struck []request.Aim) {
	for _, f := range faults {
		if f.Request == nil || !f.HadEffect() {
			continue
		}
		a := f.Request.Aim
		if _, known := r.index[a]; !known { // its plan did not care what the reply had found
			a.Empty = false
		}
		if struck = append(struck, a); f.Request.GaveUp > 0 {
			r.timeouts[a.From] = max(r.timeouts[a.From], f.Request.GaveUp)
		}
	}
	r.hit(struck)
	return struck
}
