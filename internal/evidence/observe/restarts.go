package observe

import "time"

// uptime is the metric with the time since a raftnode started, by its own clock.
const uptime = "raft_monotonic_seconds"

// restarts tells the processes of a node apart if they report no start time. That happens without /proc.
type restarts map[string]sighting // by node

// sighting is what the last sample of a process has shown.
type sighting struct {
	began, ended int64 // the scrape
	uptime       float64
	start        float64 // stands for the process
}

// date gives a sample without a start time the number of its process. A node has restarted if it is younger than the time since its last
// sample, and its clock has not kept up with ours.
func (r restarts) date(s *Sample) {
	const slowestClock = 0.999
	age, hasClock := s.Series[uptime]
	if s.Start != 0 || !hasClock {
		return
	}
	before := r[s.Node]
	isYounger := age <= time.Duration(s.End()-before.began).Seconds()
	hasFallenBehind := age < before.uptime+slowestClock*time.Duration(s.Mono-before.ended).Seconds()
	s.Start = before.start
	if before.start == 0 || (isYounger && hasFallenBehind) {
		s.Start++
	}
	r[s.Node] = sighting{began: s.Mono, ended: s.End(), uptime: age, start: s.Start}
}
