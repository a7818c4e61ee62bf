package attempt

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

// Role says why the suite was run. Run folders store these names.
type Role string

// The roles.
const (
	Faulty   Role = "fault"
	Recovery Role = "recovery"  // without a fault, until the suite passes again
	Calm     Role = "calm"      // without a fault, to see whether a test is flaky
	Clean    Role = "clean"     // the same request is lost before any work is done
	Refused  Role = "refused"   // the call itself gets an error, and reaches no service
	SlowCall Role = "slow-call" // the call is as slow as under the fault, and nothing breaks
	Stalled  Role = "stalled"   // background work stands still from the moment of the fault, and nothing breaks
)

// Record is all runs of the suite for one step. Times are CLOCK_MONOTONIC nanoseconds.
type Record struct {
	Step   string         `json:"step"`
	From   int64          `json:"from"`
	To     int64          `json:"to"`
	Action request.Action `json:"action,omitempty"` // "": the fault is at no request
	Test   string         `json:"test,omitempty"`   // "": the whole suite
	Runs   []Run          `json:"runs,omitempty"`
	// HasJobs means that services do work in the background, for which a test may wait.
	HasJobs bool `json:"jobs,omitempty"`
	// IsStuck means that the suite has not passed again.
	IsStuck bool `json:"stuck,omitempty"`
}

// Covers reports whether a moment lies in the attempt.
func (r Record) Covers(when int64) bool { return r.From <= when && when <= r.To }

// Run is one run of the suite.
type Run struct {
	Role      Role      `json:"role"`
	Execution int       `json:"execution"` // its number among the test commands
	Try       suite.Try `json:"-"`         // of that execution
	Passed    bool      `json:"passed,omitempty"`
	AfterPass bool      `json:"after_pass,omitempty"` // the run before it has passed, and so has left nothing behind
	Hit       bool      `json:"hit,omitempty"`
	TimedOut  bool      `json:"timed_out,omitempty"` // the caller has given up waiting for something late
	Facts
}

// Facts are the differences between the requests of a run and those of the baseline.
type Facts struct {
	Evidence Evidence `json:"evidence,omitzero"`
	// Refusals has a text for each call that got an error which the fault can explain: no reply, or one that blames the service.
	Refusals []string `json:"refusals,omitempty"`
	// Unexplained describes the first error that the fault's outage does not explain.
	Unexplained string `json:"unexplained,omitempty"`
	// IsDisturbed means that one of the refusals came before the fault.
	IsDisturbed bool `json:"disturbed,omitempty"`
	// Repeated names the first of those calls if the suite has sent each again until it succeeded. One must be a write, or the one that was hit.
	Repeated string `json:"repeated,omitempty"`
	// Rejection describes an answer that is neither an error nor the usual success, to a call that the fault has reached.
	Rejection string `json:"rejection,omitempty"`
	// MoreWork names the effects that such a call, with its repeats, has done more often than usual.
	MoreWork []string `json:"more_work,omitempty"`
	// NextRead is the read up to which the suite has gone on as usual, although a write that was hit has got an error.
	// IsReadBack means that both have the same identifier, or the same login. Otherwise the read may be the first of the next test.
	NextRead   string `json:"next_read,omitempty"`
	IsReadBack bool   `json:"read_back,omitempty"`
	// IsUnreadApart means that the suite has sent data that cannot be read, but that the fault has not reached it.
	IsUnreadApart bool `json:"unread_apart,omitempty"`
	// Slowed is the call that the fault has delayed most, if a test can have noticed that.
	Slowed Delay `json:"slowed,omitzero"`
	// Nth says which of the calls with its name was hit.
	Nth int `json:"nth,omitempty"`
	// IsTangled means that several calls were open, and any of them may have been hit.
	IsTangled bool `json:"tangled,omitempty"`
	// IsOfJob means that no call has waited for the request that was hit: it belongs to none, now or without faults, or has come again
	// after its call was answered.
	IsOfJob bool `json:"of_job,omitempty"`
	// WasDoneInTime means that all background work was done while a test still looked for it, and that of the hit more often than usual.
	WasDoneInTime bool `json:"done_in_time,omitempty"`
	// Missing names the background effects that did not come.
	Missing []string `json:"missing,omitempty"`
	// Doubled names the effects that were done more often than usual, in a run that has failed.
	Doubled []string `json:"doubled,omitempty"`

	// IsOvercome means that there is a Repeated, and RepeatsWrite that one of those calls was a write. Release 0.8 has stored only these.
	IsOvercome   bool `json:"overcome,omitempty"`
	RepeatsWrite bool `json:"repeats_write,omitempty"`
}

// Delay is the time that the nth call of a name has taken.
type Delay struct {
	Call string        `json:"call"`
	Nth  int           `json:"nth"`
	Took time.Duration `json:"took"`
}

func (r Record) runsAs(role Role) (all []Run) {
	for _, run := range r.Runs {
		if run.Role == role {
			all = append(all, run)
		}
	}
	return all
}

// withRuns returns a copy in which a function has changed each run.
func (r Record) withRuns(change func(*Run)) Record {
	r.Runs = slices.Clone(r.Runs)
	for i := range r.Runs {
		change(&r.Runs[i])
	}
	return r
}

// migrated returns a record of release 0.8 with today's facts.
func (r Record) migrated() Record {
	_, isHalfDone := r.Action.Clean()
	return r.withRuns(func(run *Run) {
		isOfRelease := run.IsOvercome && run.Repeated == ""
		if !isOfRelease || !run.RepeatsWrite {
			return
		}
		run.Repeated = cmp.Or(run.Evidence.Call, "a write")
		if isHalfDone {
			run.MoreWork = run.Doubled
		}
	})
}

// CalmTries returns the runs that no fault can have disturbed.
func (r Record) CalmTries() (all []suite.Try) {
	for _, run := range r.runsAs(Calm) {
		all = append(all, run.Try)
	}
	return all
}

// Teach returns what is known about the suite after the attempt.
func (r Record) Teach(known suite.Study) suite.Study {
	_, isHalfDone := r.Action.Clean()
	for _, run := range r.Runs {
		didNoWork := run.Role == Clean || (run.Role == Faulty && !isHalfDone)
		if didNoWork && len(run.Try.Failures) <= len(run.Refusals) {
			known = known.WithErrorsOf(run.Try)
		}
	}
	return known.With(r.CalmTries())
}
