package dns

import (
	"context"
	"slices"
	"time"

	"golang.org/x/net/dns/dnsmessage"
)

// Fault disturbs the look-ups that some machines make. The delays of several faults add up.
type Fault struct {
	Name     string
	Machines []string
	Delay    time.Duration
	Error    Failure // "": the answer is right
}

// Failure is an answer that takes the place of the right one.
type Failure string

// The failures.
const (
	ServerFailure Failure = "servfail" // a temporary error
	NoSuchName    Failure = "nxdomain"
)

type activeFault struct {
	Fault
	ended chan struct{}
}

// Begin starts a fault.
func (s *Server) Begin(f Fault) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.faults = append(s.faults, activeFault{f, make(chan struct{})})
}

// End ends the faults with a name. The queries that they delay get their right answers at once.
func (s *Server) End(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.faults = slices.DeleteFunc(s.faults, func(f activeFault) bool {
		if f.Name == name {
			close(f.ended)
		}
		return f.Name == name
	})
}

// Hits returns the number of queries that have met the faults with a name. The counts of ended faults stay.
func (s *Server) Hits(name string) uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.hits[name]
}

// meet returns the faults of a machine, and counts a hit for each.
func (s *Server) meet(machine string) (met []activeFault) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.faults {
		if slices.Contains(f.Machines, machine) {
			s.hits[f.Name]++
			met = append(met, f)
		}
	}
	return met
}

// disturb delays one query of a machine as its faults demand, and returns the error that it gets, if any.
func (s *Server) disturb(ctx context.Context, machine string) dnsmessage.RCode {
	for _, f := range s.meet(machine) {
		select {
		case <-time.After(f.Delay):
		case <-f.ended:
			continue
		case <-ctx.Done():
		}
		switch f.Error {
		case ServerFailure:
			return dnsmessage.RCodeServerFailure
		case NoSuchName:
			return dnsmessage.RCodeNameError
		}
	}
	return dnsmessage.RCodeSuccess
}
