package campaign

import (
	"time"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/fault"
)

// maxAims bounds the actions at requests that a hunt keeps track of.
const maxAims = 10_000

// requests is what a hunt knows about the requests between services.
type requests struct {
	aims     []repertoire.Aim
	index    map[request.Aim]int
	timeouts map[string]time.Duration // see repertoire.Known
}

func newRequests() requests {
	return requests{index: map[request.Aim]int{}, timeouts: map[string]time.Duration{}}
}

// learn returns the aims that are new.
func (r *requests) learn(aims []request.Aim) (fresh []request.Aim) {
	for _, a := range aims {
		if _, known := r.index[a]; !known && len(r.aims) < maxAims {
			r.index[a], r.aims, fresh = len(r.aims), append(r.aims, repertoire.Aim{Aim: a}), append(fresh, a)
		}
	}
	return fresh
}

// rank notes which aims are at writes. "fresh" are those that a run has just shown, and "afterFaults" says that it has had some.
func (r *requests) rank(writes map[request.Aim]bool, fresh []request.Aim, afterFaults bool) {
	knewOthers := len(r.aims) > len(fresh)
	for _, a := range fresh {
		r.aims[r.index[a]].BroughtOut = afterFaults && knewOthers
	}
	for i, a := range r.aims {
		r.aims[i].Writes = a.Writes || writes[request.Aim{From: a.From, To: a.To, Name: a.Name}]
	}
}

// tried returns how many aims have been hit.
func (r *requests) tried() (n int) {
	for _, a := range r.aims {
		n += min(a.Hit, 1)
	}
	return n
}

func (r *requests) planned(list *fault.Requests) {
	for _, one := range list.Each {
		if i, known := r.index[one.Aim()]; known {
			r.aims[i].Planned++
		}
	}
}

func (r *requests) outlasted(a request.Aim) {
	if i, known := r.index[a]; known {
		r.aims[i].Outlasted++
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
		a := r.aimOf(f.Request)
		if struck = append(struck, a); f.Request.GaveUp > 0 {
			r.timeouts[a.From] = max(r.timeouts[a.From], f.Request.GaveUp)
		}
	}
	r.hit(struck)
	return struck
}

// AimOf returns the aim under which a hit counts. The caller holds the lock.
func (c *Campaign) AimOf(hit *request.Hit) request.Aim { return c.Knowledge.requests.aimOf(hit) }

func (r *requests) aimOf(hit *request.Hit) request.Aim {
	a := hit.Aim
	a.Times = 0
	if _, known := r.index[a]; !known { // its plan did not care what the reply had found
		a.Empty = false
	}
	return a
}
