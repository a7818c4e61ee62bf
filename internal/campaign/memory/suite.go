package memory

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request/trap"
)

// Suite is what the tests do without faults.
type Suite struct {
	// Calls has the calls that each run of the whole suite makes, by the key of their name. Background work is the call [trap.Background].
	Calls map[Key]Call `json:"calls,omitempty"`
	Tests []Test       `json:"tests,omitempty"` // none unless they run alone
}

// Call stands for all calls of one name.
type Call struct {
	Times int `json:"times,omitempty"` // in one run of the suite; 0: that varies, as for a poll
	// Causes has the requests that it has caused in any run, and how often a single call has at most.
	// For a job that may fall within the call, the range allows any number.
	Causes map[Key]Range `json:"causes,omitempty"`
}

// Range is the least and the most of a count, over some runs.
type Range [2]int

// Test is what a test has done alone.
type Test struct {
	Name      string        `json:"name"`
	RunsAlone bool          `json:"alone,omitempty"`
	Took      time.Duration `json:"took"`
	Traces    []CallTrace   `json:"courses,omitempty"`
}

// CallTrace is one call of a test, or its background work.
type CallTrace struct {
	Call     Key         `json:"call"`
	Words    []int       `json:"words,omitempty"` // see [request.Record]
	Requests map[Key]int `json:"requests,omitempty"`
}

// Names returns the names of the tests.
func (s Suite) Names() (all []string) {
	for _, t := range s.Tests {
		all = append(all, t.Name)
	}
	return all
}

// causesOther reports whether a call causes other requests in a later suite. It goes only by the requests that one side always has more
// often than the other, so that a timer, a cache or a job changes nothing.
func (s Suite) causesOther(call Key, now Suite) bool {
	return s.alwaysCausesMore(call, now) || now.alwaysCausesMore(call, s)
}

func (s Suite) alwaysCausesMore(call Key, other Suite) bool {
	for key, times := range s.Calls[call].Causes {
		if times[0] > other.Calls[call].Causes[key][1] {
			return true
		}
	}
	return false
}

// changesSite reports whether the call of a site causes other requests now, or comes more often for a reason that no pick stands for.
func (s Suite) changesSite(f listed.Fault, at int, now Suite) bool {
	if !f.IsAttempt() || f.Sites[at].Request == "" || f.Kind == listed.FollowUp {
		return false
	}
	key := KeyOf(cmp.Or(f.Sites[at].Call, trap.Background))
	before, after := s.Calls[key], now.Calls[key]
	hasNewTest := at < len(f.Picks) && slices.ContainsFunc(f.Picks[at], func(p listed.Pick) bool { return p.IsNew })
	comesMoreOften := 0 < before.Times && before.Times < after.Times
	return s.causesOther(key, now) || (comesMoreOften && !hasNewTest)
}

// ExplainsCallsOf reports whether a later suite differs only by the tests that it has gained or lost. Its other tests then do as they did.
func (s Suite) ExplainsCallsOf(now Suite) bool {
	gained, lost := now.timesOutside(s.Names()), s.timesOutside(now.Names())
	for key, after := range now.Calls {
		before, isKnown := s.Calls[key]
		if isKnown && s.causesOther(key, now) {
			return false
		}
		isCounted := after.Times > 0 && (before.Times > 0 || !isKnown)
		isInRange := before.Times-lost[key] <= after.Times && after.Times <= before.Times+gained[key]
		if (isCounted && !isInRange) || (!isKnown && gained[key] == 0) {
			return false
		}
	}
	for key, before := range s.Calls {
		if _, isLeft := now.Calls[key]; !isLeft && before.Times > lost[key] {
			return false
		}
	}
	return true
}

// Equals reports whether a later suite has the same tests, and these do the same.
func (s Suite) Equals(now Suite) bool {
	return slices.Equal(s.Names(), now.Names()) && s.ExplainsCallsOf(now)
}

// timesOutside counts the calls of the tests that have none of some names.
func (s Suite) timesOutside(names []string) map[Key]int {
	times := map[Key]int{}
	for _, t := range s.Tests {
		if slices.Contains(names, t.Name) {
			continue
		}
		for _, c := range t.Traces {
			times[c.Call]++
		}
	}
	return times
}

// IsNew reports whether the suite has lacked a test of a later one, or that has made other calls. It cannot tell if no test has run alone.
func (s Suite) IsNew(t Test, now Suite) bool {
	at := slices.IndexFunc(s.Tests, func(earlier Test) bool { return earlier.Name == t.Name })
	if at < 0 {
		return len(s.Tests) > 0
	}
	counted := func(t Test) (calls []Key) {
		for _, c := range t.Traces {
			before, isOld := s.Calls[c.Call]
			after, isLeft := now.Calls[c.Call]
			varies := (isOld && before.Times == 0) || (isLeft && after.Times == 0) || (!isOld && !isLeft)
			if !varies {
				calls = append(calls, c.Call)
			}
		}
		slices.Sort(calls)
		return calls
	}
	return !slices.Equal(counted(s.Tests[at]), counted(t))
}
