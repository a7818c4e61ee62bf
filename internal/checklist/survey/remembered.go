package survey

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"whitewater/internal/campaign/memory"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/runfolder"
)

// This file turns a survey into what the next list remembers, and back. That list then runs only its new tests alone.

func (r route) key() memory.Key { return memory.KeyOf(r.from, r.to, r.name) }

func (o occurrence) keyAt(one route) memory.Key {
	return memory.KeyOf(one.from, one.to, one.name, o.isEmpty, o.isEffect, o.isRejected, o.writes)
}

// traces returns the calls of each run in their order, each with its requests. Background work comes first.
func (s *Survey) traces() [][]memory.CallTrace {
	requests := make([]map[int64]map[memory.Key]int, len(s.runs)) // by call
	for run := range requests {
		requests[run] = map[int64]map[memory.Key]int{request.NoCall: {}}
	}
	for call := range s.calls {
		requests[s.runAt(call)][call] = map[memory.Key]int{}
	}
	for one, u := range s.routes {
		for _, o := range u.occurrences {
			own, isOfCall := requests[o.run][o.call]
			if !isOfCall {
				own = requests[o.run][request.NoCall]
			}
			own[o.keyAt(one)]++
		}
	}
	all := make([][]memory.CallTrace, len(s.runs))
	for run, byCall := range requests {
		for _, call := range slices.Sorted(maps.Keys(byCall)) {
			all[run] = append(all[run], memory.CallTrace{Call: memory.KeyOf(s.nameOf(call)), Words: s.words[call], Requests: byCall[call]})
		}
	}
	return all
}

// Complete compares the tests with those of an earlier list, which may be empty, and takes from there what the skipped ones do. It returns
// the suite as it is now. If that has changed by more than some tests, the skipped ones may have too, and the reach is of no use.
// Otherwise a survey of parallel tests is untangled, before its calls are counted.
func (r *Reach) Complete(whole *Survey, earlier memory.Suite) (now memory.Suite, isWhole bool) {
	r.survey.keepWordsOf(whole)
	if slices.ContainsFunc(r.tests, runfolder.SingleTest.IsSkipped) {
		r.survey.numberWordsAfter(earlier)
	}
	names := earlier.Names()
	isRecalled := func(t runfolder.SingleTest) bool { return t.IsSkipped() && slices.Contains(names, t.Name) }
	if whole.IsTangled() {
		if slices.ContainsFunc(r.tests, isRecalled) { // parallel tests hide what a call causes
			return memory.Suite{}, false
		}
		r.untangle(whole)
	}
	now.Calls = whole.Calls()
	traces, skipped := r.survey.traces(), map[int]memory.Test{}
	for n, t := range r.tests {
		test := memory.Test{Name: t.Name, RunsAlone: t.RunsAlone, Took: time.Duration(t.To - t.From), Traces: traces[n]}
		if isRecalled(t) {
			test = earlier.Tests[slices.Index(names, t.Name)]
			skipped[n] = test
			traces[n] = test.Traces
		} else {
			r.isNew[n] = earlier.IsNew(test, now)
		}
		now.Tests = append(now.Tests, test)
	}
	if len(skipped) > 0 && !earlier.ExplainsCallsOf(now) {
		return memory.Suite{}, false
	}
	r.recall(skipped, whole)
	r.compareTests(traces)
	return now, true
}

// numberWordsAfter keeps the numbers of this run apart from those of the runs in a memory.
func (s *Survey) numberWordsAfter(earlier memory.Suite) {
	last := 0
	for _, t := range earlier.Tests {
		for _, c := range t.Traces {
			for _, word := range c.Words {
				last = max(last, word, -word)
			}
		}
	}
	for _, words := range s.words {
		for n, word := range words {
			words[n] += last * cmp.Compare(word, 0)
		}
	}
}

// recall adds the requests of some tests, by their index. The survey of the whole suite has the names behind their keys.
func (r *Reach) recall(tests map[int]memory.Test, whole *Survey) {
	type sample struct {
		route
		occurrence
	}
	names, samples := map[memory.Key]string{}, map[memory.Key]sample{}
	for _, name := range whole.calls {
		names[memory.KeyOf(name)] = name
	}
	for one, u := range whole.routes {
		for _, o := range u.occurrences {
			samples[o.keyAt(one)] = sample{one, o}
		}
	}
	s, unused := r.survey, int64(request.SeveralCalls)
	for _, n := range slices.Sorted(maps.Keys(tests)) {
		r.tests[n].RunsAlone = tests[n].RunsAlone
		r.tests[n].To = int64(tests[n].Took)
		var calls []string
		for _, c := range tests[n].Traces {
			calls = append(calls, names[c.Call])
		}
		for at, c := range tests[n].Traces {
			call := int64(request.NoCall)
			if c.Call != memory.KeyOf(trap.Background) {
				unused--
				call = unused
				s.calls[call] = names[c.Call]
				s.words[call] = c.Words
			}
			for _, key := range slices.Sorted(maps.Keys(c.Requests)) {
				if like, isMade := samples[key]; isMade {
					like.run, like.call, like.scrutiny = n, call, notRead
					if whole.routes[like.route].isOnlyInCalls() {
						like.scrutiny = whole.scrutinyAt(calls, at)
					}
					s.addLike(whole, like.route, like.occurrence, c.Requests[key])
				}
			}
		}
	}
}

// addLike adds an occurrence several times. Its route gets the traits that it has in another survey.
func (s *Survey) addLike(whole *Survey, one route, o occurrence, times int) {
	const most = 1000 // a file may have been edited
	u := *whole.routes[one]
	u.occurrences = nil
	if own := s.routes[one]; own != nil {
		u.occurrences = own.occurrences
	}
	for range min(times, most) {
		u.occurrences = append(u.occurrences, o)
	}
	s.routes[one] = &u
}
