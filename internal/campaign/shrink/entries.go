package shrink

import (
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
)

// entry is one fault at a request.
type entry struct {
	fault.Request
	step     string // its name
	followUp bool   // the request has appeared only under other faults
}

// entries returns the faults of a candidate, or nil unless all are at requests.
func (c candidate) entries() (all []*entry) {
	for _, st := range slices.Concat(c.once, c.steps) {
		each := fault.RequestsOf(st.Action)
		if _, isFault := st.Action.(stage.Fault); isFault && each == nil {
			return nil
		}
		for _, r := range each {
			all = append(all, &entry{Request: r, step: st.Name, followUp: r.New})
		}
	}
	return all
}

// struck returns those of a run's entries that have hit, in the order of their hits. Each then names its request.
func struck(all []*entry, faults []check.Fault) (hit []*entry) {
	byStep := map[string][]*entry{}
	for _, e := range all {
		byStep[e.step] = append(byStep[e.step], e)
	}
	for _, f := range faults {
		if f.Request == nil || f.Request.Rule >= len(byStep[f.Name]) {
			continue
		}
		e := byStep[f.Name][f.Request.Rule]
		if e.New || e.Name == "" {
			e.From, e.To, e.Name, e.New = selector.Of(f.Request.From), selector.Of(f.Request.To), f.Request.Name, false
		}
		if !slices.Contains(hit, e) {
			hit = append(hit, e)
		}
	}
	return hit
}

// having returns the candidate with these entries in place of its own. Its steps wait at least so long for a request. They have no limit,
// because each of the entries is known to hit.
func (c candidate) having(entries []*entry, within time.Duration) candidate {
	refill := func(steps []plan.Step) (kept []plan.Step) {
		for _, st := range steps {
			var each []fault.Request
			for _, e := range entries {
				if e.step == st.Name {
					each = append(each, e.Request)
				}
			}
			if len(each) > 0 {
				st.Action, st.Within = &fault.Requests{Each: each}, max(st.Within, yamlfile.Duration(within))
			}
			if len(each) == 1 {
				st.Action = &each[0]
			}
			if len(each) > 0 || fault.RequestsOf(st.Action) == nil {
				kept = append(kept, st)
			}
		}
		return kept
	}
	c.once, c.steps = refill(c.once), refill(c.steps)
	return c
}

// halves divides entries, between two steps if they are of several. It returns nothing for a single one.
func halves(all []*entry) [][]*entry {
	n, at := len(all), 0
	for i := 1; i < n; i++ {
		if all[i].step != all[i-1].step && min(i, n-i) > min(at, n-at) {
			at = i
		}
	}
	if n < 2 {
		return nil
	} else if at == 0 {
		at = n / 2
	}
	return [][]*entry{all[at:], all[:at]} // a plan has its slow faults last
}

func without(all, some []*entry) []*entry {
	return slices.DeleteFunc(slices.Clone(all), func(e *entry) bool { return slices.Contains(some, e) })
}
