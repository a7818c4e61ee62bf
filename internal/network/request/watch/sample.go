package watch

// sample has the requests of a connection for which the possible errors are looked up. That takes too long for all.
type sample struct {
	hasLast bool
	byName  map[string]int // so that a rare request has its errors in each run
}

// note takes the name of the nth request.
func (s *sample) note(name string, nth int) {
	const first, every = 200, 31
	const ofEachName, mostNames = 8, 1000
	s.hasLast = nth <= first || nth%every == 0
	if s.hasLast || s.byName[name] >= ofEachName || len(s.byName) >= mostNames {
		return
	}
	if s.byName == nil {
		s.byName = map[string]int{}
	}
	s.byName[name]++
	s.hasLast = true
}
