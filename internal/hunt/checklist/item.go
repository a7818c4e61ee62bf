package checklist

import (
	"fmt"
	"strings"

	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request"
	"whitewater/internal/trial/known"
)

// Item is one distinct fault.
type Item struct {
	Kind Kind `json:"kind"`
	// These three name it. They stay the same from run to run.
	Place   string `json:"place"`   // a link or a service: "api → db"
	Subject string `json:"subject"` // a request, or one of the subjects below
	Fault   string `json:"fault"`   // "reply lost"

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

	Sites []Site   `json:"sites,omitempty"` // see [Item.IsAttempt]
	Picks [][]Pick `json:"picks,omitempty"` // for each site; see [Item.Pick]

	// IsOptional means that the system may never give it a chance. It is then not applicable.
	IsOptional bool `json:"optional,omitempty"`
	// NeedsOneClient means that it aims at a retry. Beside other drivers, that would find one of their connections in the pool.
	NeedsOneClient bool `json:"one_client,omitempty"`
	// OnlyWarns means that sound systems may fail under it, and the user has not asked for it.
	OnlyWarns bool `json:"only_warns,omitempty"`
}

// Under gives some items their template.
func Under(template string, items []Item) []Item {
	for n := range items {
		items[n].Template = template
	}
	return items
}

// The subjects that are no request.
const (
	OfService     = "the service"
	OfConnections = "connections"
	OfFirstStart  = "the first start"
)

// Name identifies the item, as in "api → db: COMMIT after INSERT INTO orders: reply lost".
func (i Item) Name() string { return i.Place + ": " + i.Subject + ": " + i.Fault }

// String says what happens, as in "the reply to `POST /charges` from worker to pay was lost".
func (i Item) String() string {
	switch {
	case i.After != nil:
		return fmt.Sprintf("%s, and then %s", i.After, i.Aim)
	case i.Kind == Kill:
		return i.Service + " was killed under load"
	case i.Kind == Restart:
		return i.Service + " was restarted while the load rested"
	case i.Kind == Power:
		return i.Service + " lost its power under load"
	case i.Kind == StartAlone:
		return fmt.Sprintf("%s was started while it could not reach %s", i.Service, i.Away)
	case i.isAtVariant():
		return fmt.Sprintf("%s, in a transaction with `%s`", i.Aim, strings.Join(i.Writes.All(), "`, `"))
	case i.Kind == LongPause:
		return i.Aim.String() + ", for longer than the longest timeout"
	}
	return i.Aim.String()
}

// NeedsNewSystem reports whether the item must be in the first round of a run. What goes wrong after one that only warns could otherwise
// count against an earlier round.
func (i Item) NeedsNewSystem() bool {
	return i.Kind.needsNewSystem() || i.NeedsOneClient || i.OnlyWarns
}

// EndsRun reports whether its fault, its instrument or its load would outlast its round, so that no other should follow.
func (i Item) EndsRun() bool {
	return i.Kind.HasInstrument() || i.Kind == Forgotten || i.NeedsOneClient
}

// rules returns how many entries the item has in a list of requests.
func (i Item) rules() int { return max(1, i.Tries) }

// Repeats reports whether an item leaves the two sides of a request as another does, so that it would show the same bug.
func (i Item) Repeats(other Item) bool {
	class := func(i Item) string {
		switch then := i.Aim.Then; {
		case i.Kind.is(NotDone, OnLink, Series) && then.Fails():
			return "failed"
		case i.Kind.is(LostReply, OnLink) && then.Is(request.LoseReply, request.CloseReply):
			return "unanswered"
		}
		return i.Name()
	}
	a, b := i.Aim, other.Aim
	isSameWork := i.Writes == other.Writes || !i.isAtVariant() || !other.isAtVariant()
	return a.From == b.From && a.To == b.To && a.Name == b.Name && isSameWork && class(i) == class(other)
}

// LeavesAs reports whether the item and another fault both break the same request, and on the same side of its work.
func (i Item) LeavesAs(other request.Aim) bool {
	own := i.Aim
	return routeOf(own) == routeOf(other) && own.Then.Breaks() && other.Then.Breaks() && own.Then.AtReply() == other.Then.AtReply()
}

// Standing is what has become of an item. Folders store these names.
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

// Standings returns all, the gravest last.
func Standings() []Standing {
	return []Standing{Untried, NotApplicable, Survived, Warned, Unjudged, LeftOut, Known, Failed}
}

// Outcome is what has become of an item, and why.
type Outcome struct {
	Standing Standing       `json:"standing,omitempty"`
	Text     string         `json:"text,omitempty"`     // the symptom, or the reason and its remedy
	Cause    string         `json:"cause,omitempty"`    // of the hunt's failure that it has shown, or would repeat
	Origin   attempt.Origin `json:"origin,omitzero"`    // of a failure
	Folder   string         `json:"folder,omitempty"`   // of a run with its warning or its doubt, relative to the hunt's
	Command  string         `json:"command,omitempty"`  // what stands in front of that run's scenario in the command that runs it
	Scenario string         `json:"scenario,omitempty"` // the file in Folder that has only this fault; "": that of the whole run
	InDoubt  bool           `json:"in_doubt,omitempty"` // it is unjudged, because a failure that has an excuse has recurred

	// IsPartial means that a hunt has ended before the other sites were tried, so the item is tried again if that is continued.
	IsPartial bool `json:"partial,omitempty"`

	Sightings []known.Sighting `json:"sightings,omitempty"` // of one that is known or in doubt
}

// Entry is an item with its outcome.
type Entry struct {
	Item
	Outcome
	Attempts []Attempt `json:"attempts,omitempty"` // those that are judged; only a suite has them
	// Skipped counts the further occurrences at which a masked fault was not repeated, because of a limit.
	Skipped int `json:"skipped,omitempty"`
}
