package walls

import "testing"

// TestWalls_NoCheckers: the packages that only describe a run link no checker of histories, and neither do their tests, unless they run
// scenarios. Otherwise a change to one checker makes all their tests run again.
func TestWalls_NoCheckers(t *testing.T) {
	const (
		folders    = "internal/workload internal/driver internal/system internal/runfolder internal/cluster internal/plan internal/hunt/draw internal/campaign/repertoire"
		checks     = "whitewater/internal/check"
		noCheckers = checks + "/checktest " + checks + "/ledger " + checks + "/metric " + checks + "/rate"
	)
	graph := readImports(t)
	for _, s := range sources(t) {
		runsScenarios := s.isTest() && s.dir() == "internal/plan/fault"
		if !withinAny(s.dir(), folders) || s.dir() == "internal/workload/checkers" || runsScenarios {
			continue
		}
		for path, chain := range graph.linked(s) {
			if path != checks && within(path, checks) && !withinAny(path, noCheckers) {
				t.Errorf("a checker is linked: %s", chain)
			}
		}
	}
}
