package steady

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Habit is what the process of a service does without faults.
type Habit string

// The habits.
const (
	Ends    Habit = "ends"    // it exits with code 0, once
	Repeats Habit = "repeats" // it exits with code 0, and is started again
	Stays   Habit = "stays"
)

// Service is the steady state of one service.
type Service struct {
	Habit    Habit         `json:"habit"`
	Start    time.Duration `json:"start,omitempty"`    // until it ended, was ready, or made its first request
	Watched  time.Duration `json:"watched,omitempty"`  // the age up to which it was seen without faults
	Listens  bool          `json:"listens,omitempty"`  // for other machines, or it has passed a test of readiness
	Loopback string        `json:"loopback,omitempty"` // the only address at which it serves the port of its image
	Calls    []string      `json:"calls,omitempty"`    // the services that it calls even without load
	Setup    time.Duration `json:"setup,omitempty"`    // its age at its last request without load that was no poll
	Polls    []Poll        `json:"polls,omitempty"`

	// These are ages at which it has made its first request, or has ended or stopped polling, but after a fault. The next run watches it for longer.
	LateRequest time.Duration `json:"late_request,omitempty"`
	LateEnd     time.Duration `json:"late_end,omitempty"`
}

// Poll is a request that a service repeats without load.
type Poll struct {
	Name  string        `json:"name"`
	To    string        `json:"to"`
	Every time.Duration `json:"every"`           // its longest pause
	Error bool          `json:"error,omitempty"` // it gets an error even without faults
}

func (p Poll) String() string {
	return fmt.Sprintf("%s with `%s` every %v", p.To, p.Name, p.Every.Round(slot))
}

// onlyAfterFaults is the LateRequest of a service for whose request a run has waited in vain.
const onlyAfterFaults = -1

// String describes the service, as in "stays, polls db with `LPOP` every 1s".
func (s Service) String() string {
	start := s.Start.Round(10 * time.Millisecond)
	switch s.Habit {
	case Ends:
		return fmt.Sprintf("ends after %v", start)
	case Repeats:
		return fmt.Sprintf("ends after %v, again and again", start)
	}
	words := []string{"stays"}
	if s.Listens {
		words = append(words, fmt.Sprintf("serves after %v", start))
	}
	if s.Loopback != "" {
		words = append(words, "listens only on "+s.Loopback)
	}
	callees := strings.Join(s.Calls, " and ")
	switch {
	case len(s.Polls) == 2:
		words = append(words, fmt.Sprintf("polls %s, and with one more request", s.Polls[0]))
	case len(s.Polls) > 2:
		words = append(words, fmt.Sprintf("polls %s, and with %d more requests", s.Polls[0], len(s.Polls)-1))
	case len(s.Polls) == 1:
		words = append(words, fmt.Sprint("polls ", s.Polls[0]))
	case callees != "":
		words = append(words, "calls "+callees)
	case !s.Listens:
		words = append(words, "calls nobody without load")
	}
	return strings.Join(words, ", ")
}

// State is the steady state of a system, by the names of its services.
type State map[string]Service

// With returns the state after another run. A run that has watched a service for a shorter time does not replace what is known of it.
func (s State) With(later State) State {
	merged := State{}
	maps.Copy(merged, s)
	for name, now := range later {
		kept, known := s[name]
		if !known || (kept.Habit == Stays && (now.Habit != Stays || now.Watched > kept.Watched)) {
			kept = now
		}
		kept.LateRequest = cmp.Or(s[name].LateRequest, now.LateRequest)
		if now.LateRequest == onlyAfterFaults {
			kept.LateRequest = onlyAfterFaults
		}
		kept.LateEnd = cmp.Or(s[name].LateEnd, now.LateEnd)
		merged[name] = kept
	}
	return merged
}

// Record is what a run keeps of the steady state.
type Record struct {
	Services State `json:"services"`
	// Disturbed means that a fault has hit the first start. Later runs must then not rely on Services.
	Disturbed bool `json:"disturbed,omitempty"`
	// Early has the nodes that had made no request when the first fault began, and turned out to need more time for that.
	Early []string `json:"early,omitempty"`
	// Missing says what had not come back when the last checks ended.
	Missing []string `json:"missing,omitempty"`
	// Unsure means that all which was missing may have been work that ends by itself.
	Unsure bool `json:"unsure,omitempty"`
	// Warnings has what had not come back at the end of a round, but has an explanation.
	Warnings []Warning `json:"warnings,omitempty"`
	// Unnoticed describes the fault of the last round that has left a dead connection, if its caller had any time to notice that, and has not.
	Unnoticed string `json:"unnoticed,omitempty"`
	// NoticedLate is such a fault if its caller has noticed it only after the time for recovery, and all has then come back.
	NoticedLate string `json:"noticed_late,omitempty"`
	// GaveUp says until when a caller has waited on such a connection, if that was beyond the wait for the steady state.
	GaveUp Notice `json:"gave_up,omitzero"`
	// Silent has the replicas that have made no request since the faults, while others of their service have. Only releases up to bee8d125 wrote it.
	Silent []string `json:"silent,omitempty"`
	// Left has the nodes that had stayed, and exited with code 0 after a fault.
	Left []Departure `json:"left,omitempty"`
}

// Notice says when a caller has given up on a dead connection.
type Notice struct {
	Fault string `json:"fault"`
	When  int64  `json:"when"` // 0: it has not
}

// Warning is a lack that fails no run.
type Warning struct {
	When int64  `json:"when"`
	Text string `json:"text"`
}

// Departure is an exit with code 0.
type Departure struct {
	Node string `json:"node"`
	When int64  `json:"when"`
	// Confirmed means that it has also done so in an earlier run, at an age which it has now outlived without faults.
	Confirmed bool `json:"confirmed,omitempty"`
}

// Names returns the names of the services, sorted.
func (s State) Names() []string { return slices.Sorted(maps.Keys(s)) }
