package main

const (
	standbyURL = "http://standby" + databasePort
	// failuresUntilFailover is more than one outage causes, and fewer than the checklist counts as a series.
	failuresUntilFailover = 5
)

// database returns the address of the one that the service uses now.
func (s *service) database() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.hasFailedOver {
		return standbyURL
	}
	return databaseURL
}

// countFailures takes the result of a request. After some failures in a row, a service that "fails-over" uses its standby for good.
func (s *service) countFailures(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.failuresInARow = 0
		return
	}
	s.failuresInARow++
	if s.reaction == "fails-over" && s.failuresInARow == failuresUntilFailover {
		s.hasFailedOver = true
	}
}
