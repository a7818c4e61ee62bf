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

// Calls returns [memory.Suite.Calls].
func (s *Survey) Calls() map[memory.Key]memory.Call {
	if len(s.runs) == 0 {
		return nil
	}
	times := map[string][]int{}
	for call, name := range s.calls {
		if times[name] == nil {
			times[name] = make([]int, len(s.runs))
		}
		times[name][s.runAt(call)]++
	}
	all := map[memory.Key]memory.Call{memory.KeyOf(trap.Background): {Causes: map[memory.Key]memory.Range{}}}
	for name, each := range times {
		c := memory.Call{Causes: map[memory.Key]memory.Range{}}
		if slices.Min(each) == slices.Max(each) {
			c.Times = each[0]
		}
		if slices.Min(each) > 0 {
			all[memory.KeyOf(name)] = c
		}
	}
	s.NoteCauses(all)
	return all
}

// NoteCauses gives some calls the requests that they cause. After [Reach.Untangle], it replaces what parallel tests have shown by chance.
// Background work stays that.
func (s *Survey) NoteCauses(all map[memory.Key]memory.Call) {
	for key, c := range all {
		if key != memory.KeyOf(trap.Background) {
			clear(c.Causes)
		}
	}
	for one, u := range s.routes {
		if !u.prepares {
			s.addCauses(all, one, u)
		}
	}
}

// addCauses demands no request of a call that is also background work, and only effects of that work. Others may come from a timer.
func (s *Survey) addCauses(all map[memory.Key]memory.Call, one route, u *usage) {
	type callInRun struct {
		call int64
		run  int
	}
	inCall, most := map[callInRun]int{}, map[string][]int{trap.Background: make([]int, len(s.runs))} // a job can fall within any call
	jobs := all[memory.KeyOf(trap.Background)].Causes
	isJob := jobs[one.key()][0] > 0
	for _, o := range u.occurrences {
		name := s.nameOf(o.call)
		if most[name] == nil {
			most[name] = make([]int, len(s.runs))
		}
		at := callInRun{o.call, o.run}
		inCall[at]++
		isJob = isJob || o.call == request.NoCall
		if o.call != request.NoCall || u.matters(o, request.Aim{}) {
			most[name][o.run] = max(most[name][o.run], min(inCall[at], MostInCall))
		}
	}
	for name, each := range most {
		times := memory.Range{slices.Min(each), slices.Max(each)}
		switch {
		case name == trap.Background && u.effects > 0:
			times = memory.Range{min(times[0], 1), MostInCall}
		case name == trap.Background, isJob:
			times = memory.Range{0, MostInCall}
		}
		if c, isUsual := all[memory.KeyOf(name)]; isUsual {
			c.Causes[one.key()] = times
		}
	}
}

// courses returns those of each run, in the order of their calls. Background work comes first.
func (s *Survey) courses() [][]memory.Course {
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
	all := make([][]memory.Course, len(s.runs))
	for run, byCall := range requests {
		for _, call := range slices.Sorted(maps.Keys(byCall)) {
			all[run] = append(all[run], memory.Course{Call: memory.KeyOf(s.nameOf(call)), Words: s.words[call], Requests: byCall[call]})
		}
	}
	return all
}

// Complete compares the tests with those of an earlier list, which may be empty, and takes from there what the skipped ones do. It returns
// the suite as it is now. If that has changed by more than some tests, the skipped ones may have too, and the reach is of no use.
func (r *Reach) Complete(whole *Survey, earlier memory.Suite) (now memory.Suite, isWhole bool) {
	r.survey.keepWordsOf(whole)
	if slices.ContainsFunc(r.tests, runfolder.SingleTest.IsSkipped) {
		r.survey.numberWordsAfter(earlier)
	}
	now.Calls = whole.Calls()
	courses, skipped := r.survey.courses(), map[int]memory.Test{}
	names := earlier.Names()
	for n, t := range r.tests {
		test := memory.Test{Name: t.Name, RunsAlone: t.RunsAlone, Took: time.Duration(t.To - t.From), Courses: courses[n]}
		if at := slices.Index(names, t.Name); at >= 0 && t.IsSkipped() {
			test = earlier.Tests[at]
			skipped[n] = test
			courses[n] = test.Courses
		} else {
			r.isNew[n] = earlier.IsNew(test, now)
		}
		now.Tests = append(now.Tests, test)
	}
	if len(skipped) > 0 && (whole.IsTangled() || !earlier.ExplainsCallsOf(now)) { // parallel tests hide what a call causes
		return now, false
	}
	r.recall(skipped, whole)
	r.compareTests(courses)
	return now, true
}

// numberWordsAfter keeps the numbers of this run apart from those of the runs in a memory.
func (s *Survey) numberWordsAfter(earlier memory.Suite) {
	last := 0
	for _, t := range earlier.Tests {
		for _, c := range t.Courses {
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
		for _, c := range tests[n].Courses {
			calls = append(calls, names[c.Call])
		}
		for at, c := range tests[n].Courses {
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
