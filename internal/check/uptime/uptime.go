package uptime

import (
	"context"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
)

// The kinds of failures.
const (
	KindErrors = "errors"
	KindOutage = "outage"
)

// Limits are what a scenario demands. A field that is 0 demands nothing.
type Limits struct {
	Share   float64       // of the requests must succeed
	Latency time.Duration // a slower request is no success for Share
	Outage  time.Duration // the longest time in which a service is asked, and serves no request
}

// Outcome is how a request has ended.
type Outcome int

// The outcomes.
const (
	Served Outcome = iota
	Failed
	Unclear // the record does not show whether it was served
	LeftOut // its end says nothing about the system
)

// Request is one request of the load. Times are CLOCK_MONOTONIC nanoseconds.
type Request struct {
	Service     string // "": the system as a whole
	Name        string // as in "`GET /` to api"
	Sent, Ended int64
	Outcome     Outcome
	How         string // follows Name unless it was served, as in "got 503"
}

func (q Request) took() time.Duration { return time.Duration(q.Ended - q.Sent) }

// Host says what a busy host can explain.
type Host interface {
	// Delay returns the most that waits for a processor may have added to a time.
	Delay(from, to int64) time.Duration
	// WasBusy reports whether such waits may have made a request fail.
	WasBusy(from, to int64) bool
}

// Load is what the check examines.
type Load struct {
	Requests []Request
	Faults   []check.Fault // that the requests must have met
	Unseen   string        // why requests are missing, and what to do; "": none is
	Host     Host          // nil: a busy host explains nothing
}

// Check returns the check that a load keeps the limits.
func Check(l Load, limits Limits) check.Check {
	examine := func(_ context.Context, r *check.Result) string {
		if l.Unseen != "" {
			r.NotObserved("%s", l.Unseen)
			return ""
		}
		x := examination{Load: l, limits: limits, result: r}
		return x.examine()
	}
	return check.Check{Name: check.NameAvailability, Needs: "requests", Examine: examine}
}

// examination is one use of the check.
type examination struct {
	Load
	limits Limits
	result *check.Result
}

func (x *examination) examine() (summary string) {
	var counted, underFaults []Request
	for _, q := range x.Requests {
		if q.Outcome == LeftOut {
			continue
		}
		counted = append(counted, q)
		x.result.Observed.Add("", q.Ended)
		if slices.ContainsFunc(x.Faults, q.meets) {
			underFaults = append(underFaults, q)
		}
	}
	x.result.Judged = len(counted)
	shares := []share{x.count("requests", counted)}
	if len(x.Faults) > 0 { // a long calm time must not make up for them
		shares = slices.Insert(shares, 0, x.count("requests during the faults", underFaults))
	}
	x.judgeShares(shares)
	summary = shares[0].String()
	if x.limits.Outage > 0 {
		summary += fmt.Sprintf(", longest outage %v of %v", rounded(x.judgeOutages()), x.limits.Outage)
	}
	x.demandLoad(shares[0], underFaults)
	if left := len(x.Requests) - len(counted); left > 0 {
		summary += fmt.Sprintf(" (%d left out)", left)
	}
	if x.stoppedOnlyWhenIdle(counted) {
		summary += ", but none was under way at a stop, so draining is untested"
	}
	x.result.Measure("%s", summary)
	return summary
}

func (q Request) meets(f check.Fault) bool { return f.From <= q.Ended && q.Sent <= f.End() }

// stoppedOnlyWhenIdle reports whether nodes were stopped, but never in the middle of a request.
func (x *examination) stoppedOnlyWhenIdle(requests []Request) (stopped bool) {
	for _, f := range x.Faults {
		if f.Kind != check.FaultStop {
			continue
		}
		if slices.ContainsFunc(requests, func(q Request) bool { return q.Sent <= f.From && f.From <= q.Ended }) {
			return false
		}
		stopped = true
	}
	return stopped
}

// demandLoad makes the verdict unknown if there were too few requests for a pass.
func (x *examination) demandLoad(s share, underFaults []Request) {
	const remedy = "let the faults last longer, or send more requests"
	for _, f := range x.Faults {
		if !slices.ContainsFunc(underFaults, func(q Request) bool { return q.meets(f) }) {
			x.result.Unknown("no request was seen during the fault %q: %s", f, remedy)
		}
	}
	if least := fewestRequests(x.limits.Share); s.all < least {
		x.result.Unknown("%d %s are too few, the limits need %d: %s", s.all, s.of, least, remedy)
	}
}

// exceeds reports whether a time is longer than a limit, even without the host's part in it.
func (x *examination) exceeds(from, to int64, limit time.Duration) bool {
	excess := time.Duration(to-from) - limit
	if excess <= 0 {
		return false
	}
	return x.Host == nil || excess > x.Host.Delay(from, to)
}

func rounded(d time.Duration) time.Duration { return d.Round(100 * time.Microsecond) }
