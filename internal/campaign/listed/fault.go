package listed

import (
	"fmt"
	"strings"
	"time"

	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request"
	"whitewater/internal/trial/known"
)

// Fault is what is to be tried.
type Fault struct {
	Kind Kind `json:"kind"`
	// These three name it. They stay the same from run to run.
	Place   string `json:"place"`   // a link or a service: "api → db"
	Subject string `json:"subject"` // a request, or one of the subjects below
	Title   string `json:"fault"`   // "reply lost"

	Service string `json:"service,omitempty"` // that is ended or paused
	Away    string `json:"away,omitempty"`    // the service that it cannot reach while it starts

	Aim     request.Aim  `json:"aim,omitzero"`
	Finds   bool         `json:"finds,omitempty"`    // the request sometimes finds nothing, and the fault waits for one that finds something
	Nth     int          `json:"nth,omitempty"`      // of the requests of that name in a first start
	Tries   int          `json:"tries,omitempty"`    // so many requests are hit, because the outcome depends on a race; 0 is like 1
	After   *request.Aim `json:"after,omitempty"`    // the fault that brings the request out
	PerPass int          `json:"per_pass,omitempty"` // about how often a run of the suite causes the request; 0: there is no suite

	// Writes chooses among the requests of that name by the writes of their transaction; "": any request.
	Writes request.Names `json:"writes,omitempty"`

	Template string `json:"template,omitempty"` // of the test commands that cause it; "": the first

	Sites []Site   `json:"sites,omitempty"` // see [Fault.IsAttempt]
	Picks [][]Pick `json:"picks,omitempty"` // for each site; see [Fault.Pick]
	Pasts []Past   `json:"pasts,omitempty"` // for each site, or one if it has none; nil: there is no earlier list

	// IsOptional means that the system may never give it a chance. It is then not applicable.
	IsOptional bool `json:"optional,omitempty"`
	// NeedsOneClient means that it aims at a retry. Beside other drivers, that would find one of their connections in the pool.
	NeedsOneClient bool `json:"one_client,omitempty"`
	// IsAtFixture means that the tests make its request themselves, to a store that a service uses. No code of a service waits for it.
	IsAtFixture bool `json:"fixture,omitempty"`
	// OnlyWarns means that sound systems may fail under it, and the user has not asked for it.
	OnlyWarns bool `json:"only_warns,omitempty"`
}

// Under gives some faults their template.
func Under(template string, faults []Fault) []Fault {
	for n := range faults {
		faults[n].Template = template
	}
	return faults
}

// The subjects that are no request.
const (
	OfService     = "the service"
	OfConnections = "connections"
	OfFirstStart  = "the first start"
)

// AnyWrite makes a fault pass over the requests of its name that change nothing.
const AnyWrite request.Names = "*"

// Name identifies the fault, as in "api → db: COMMIT after INSERT INTO orders: reply lost".
func (f Fault) Name() string { return f.Place + ": " + f.Subject + ": " + f.Title }

// String says what happens, as in "the reply to `POST /charges` from worker to pay was lost".
func (f Fault) String() string {
	switch {
	case f.After != nil:
		return fmt.Sprintf("%s, and then %s", f.After, f.Aim)
	case f.Kind == Kill:
		return f.Service + " was killed under load"
	case f.Kind == Restart:
		return f.Service + " was restarted while the load rested"
	case f.Kind == Power:
		return f.Service + " lost its power under load"
	case f.Kind == StartAlone:
		return fmt.Sprintf("%s was started while it could not reach %s", f.Service, f.Away)
	case f.IsAtVariant():
		return fmt.Sprintf("%s, in a transaction with `%s`", f.Aim, strings.Join(f.Writes.All(), "`, `"))
	case f.Kind == LongPause:
		return f.Aim.String() + ", for longer than the longest timeout"
	}
	return f.Aim.String()
}

// NeedsNewSystem reports whether the fault must be in the first round of a run. What goes wrong after one that only warns could otherwise
// count against an earlier round.
func (f Fault) NeedsNewSystem() bool {
	return f.Kind.needsNewSystem() || f.NeedsOneClient || f.OnlyWarns
}

// EndsRun reports whether its fault, its instrument or its load would outlast its round, so that no other should follow.
func (f Fault) EndsRun() bool {
	return f.Kind.HasInstrument() || f.Kind == Forgotten || f.NeedsOneClient
}

// Rules returns how many entries the fault has in a list of requests.
func (f Fault) Rules() int { return max(1, f.Tries) }

// Repeats reports whether a fault leaves the two sides of a request as another does, so that it would show the same bug.
func (f Fault) Repeats(other Fault) bool {
	class := func(f Fault) string {
		switch then := f.Aim.Then; {
		case f.Kind.Is(NotDone, OnLink, Series) && then.Fails():
			return "failed"
		case f.Kind.Is(LostReply, OnLink) && then.Is(request.LoseReply, request.CloseReply):
			return "unanswered"
		}
		return f.Name()
	}
	isSameWork := f.Writes == other.Writes || !f.IsAtVariant() || !other.IsAtVariant()
	return f.isAt(other.Aim) && isSameWork && class(f) == class(other)
}

// LeavesAs reports whether the fault and another fault both break the same request, and on the same side of its work.
func (f Fault) LeavesAs(other request.Aim) bool {
	doBothBreak := f.Aim.Then.Breaks() && other.Then.Breaks()
	return f.isAt(other) && doBothBreak && f.Aim.Then.AtReply() == other.Then.AtReply()
}

func (f Fault) isAt(a request.Aim) bool {
	return f.Aim.From == a.From && f.Aim.To == a.To && f.Aim.Name == a.Name
}

// IsAttempt reports whether the fault meets one run of the suite. Any other meets the load as it runs.
func (f Fault) IsAttempt() bool { return len(f.Sites) > 0 }

// At returns the fault with the request of one of its sites.
func (f Fault) At(s Site) Fault {
	if s.Request != "" {
		f.Aim.Name = s.Request
		f.Finds = s.Finds
	}
	return f
}

// IsAtVariant reports whether the fault chooses its request by certain writes.
func (f Fault) IsAtVariant() bool { return f.Writes != "" && f.Writes != AnyWrite }

// Standing is what has become of a fault. Folders store these names.
type Standing string

// The standings.
const (
	Untried       Standing = ""
	NotApplicable Standing = "not-applicable" // the system gives it no chance
	Survived      Standing = "survived"
	Warned        Standing = "warned"   // it was survived, with a warning
	Unjudged      Standing = "unjudged" // it could not be made, or got no verdict
	LeftOut       Standing = "left-out" // it would only repeat a finding
	Known         Standing = "known"    // it has failed as the user expects
	Failed        Standing = "failed"
)

// Result is what came of a fault, and why.
type Result struct {
	Fault
	Standing Standing       `json:"standing,omitempty"`
	Text     string         `json:"text,omitempty"`     // the symptom, or the reason and its remedy
	Cause    string         `json:"cause,omitempty"`    // of the hunt's failure that it has shown, or would repeat
	Origin   attempt.Origin `json:"origin,omitzero"`    // of a failure
	Folder   string         `json:"folder,omitempty"`   // of a run with its warning or its doubt, relative to the hunt's
	Command  string         `json:"command,omitempty"`  // what stands in front of that run's scenario in the command that runs it
	Scenario string         `json:"scenario,omitempty"` // the file in Folder that has only this fault; "": that of the whole run
	InDoubt  bool           `json:"in_doubt,omitempty"` // it is unjudged, because a failure that has an excuse has recurred

	// IsPartial means that the list has ended before the other sites were tried, so the fault is tried again if that is continued.
	IsPartial bool `json:"partial,omitempty"`

	Sightings []known.Sighting `json:"sightings,omitempty"` // of one that is known or in doubt

	Attempts []Attempt `json:"attempts,omitempty"` // those that are judged; only a suite has them
	Left     []Turn    `json:"left,omitempty"`     // those that are not
	// Skipped counts the further occurrences and variants at which it was not tried, because of a limit.
	Skipped int `json:"skipped,omitempty"`
}

// IsTriedAgain reports whether a list that is continued drops the result.
func (r Result) IsTriedAgain() bool { return r.IsPartial || (r.Standing == Unjudged && !r.InDoubt) }

// IsUnfinished reports whether a whole list would still try the fault somewhere.
func (r Result) IsUnfinished() bool {
	return r.Standing == Untried || (r.IsPartial && len(r.Left) > 0)
}

// Progress is how far a list has got.
type Progress struct {
	RunsEachTest bool // that is the last step before the faults are listed
	Faults       int
	Begun, Tried int           // the faults that were made once, and everywhere; they never fall, until the list is closed
	Suspects     int           // the faults of a failed round that are still to be tried one by one
	Rest         time.Duration // about how long the others take
}
