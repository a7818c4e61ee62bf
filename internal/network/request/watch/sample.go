package watch

// sample has the requests of a connection for which the possible errors are looked up. That takes too long for all.
type sample struct {
	hasLast bool
	byName  map[string]int // so that a rare request has its errors in each run
}

// note takes the name of the nth request.
func (s *sample) note(name string, nth int) {
	const first, every = 200, 31
	s.hasLast = nth <= first || nth%every == 0 || s.takesName(name)
}

// takesName counts a request with a name, unless the sample has enough of those.
func (s *sample) takesName(name string) bool {
	const ofEachName, mostNames = 8, 1000
	if s.byName[name] >= ofEachName || len(s.byName) >= mostNames {
		return false
	}
	if s.byName == nil {
		s.byName = map[string]int{}
	}
	s.byName[name]++
	return true
}
