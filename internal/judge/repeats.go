package judge

import (
	"whitewater/internal/check"
)

// mostRepeats is how many failures of one source are told apart by their kind. Further ones are told apart only by their time.
const mostRepeats = 20_000

// repeats collects failures that a program may report millions of times. It only counts one that has the kind, the file and the time of
// an earlier one, because both have the same excuses.
type repeats struct {
	all   []check.Finding
	index map[repeat]int
}

type repeat struct {
	kind, file string
	when       int64
}

func (r *repeats) add(kind string, f check.Finding) {
	if r.index == nil {
		r.index = map[repeat]int{}
	}
	key := repeat{kind, f.Place.File, f.When}
	if _, known := r.index[key]; !known && len(r.all) >= mostRepeats {
		key.kind = ""
	}
	if i, known := r.index[key]; known && len(r.all) >= mostAlarmsShown {
		r.all[i].Count++
		return
	}
	f.Count, r.index[key] = 1, len(r.all)
	r.all = append(r.all, f)
}
