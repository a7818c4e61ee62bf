package writelog

import (
	"slices"
	"time"

	"whitewater/internal/network/request"
)

// Record is what a run has shown of its writes. Times are CLOCK_MONOTONIC nanoseconds.
type Record struct {
	Calm  Calm  `json:"calm"`
	Until int64 `json:"until"` // when the last request ended that the tracker had room for

	Inserts   []Insert   `json:"inserts,omitempty"`
	Resources []Resource `json:"resources,omitempty"`
}

// Calm says when the system had no faults: from the beginning of the load until Before, and from After on.
type Calm struct {
	Before int64 `json:"before"`
	After  int64 `json:"after"`
}

// Ref names one request of the run.
type Ref struct {
	From       string `json:"from"`
	To         string `json:"to"`
	Name       string `json:"name"`
	Connection int    `json:"connection"`
	Sent       int64  `json:"sent"`
}

func refOf(r *request.Record) Ref {
	return Ref{From: r.From, To: r.To, Name: r.Name, Connection: r.Connection, Sent: r.Sent}
}

// Trace leads to the requests that have to do with one write.
type Trace struct {
	Requests []Ref          `json:"requests"`
	Marks    []request.Mark `json:"marks,omitempty"` // of its identifiers, unless they were beside a credential
}

// Insert counts the writes of clients that one statement has stored in one database. A write is known by an identifier that clients sent
// in only one request.
type Insert struct {
	To   string `json:"to"`
	Name string `json:"name"`

	Calm Counts `json:"calm"` // writes whose first commit came before the faults
	All  Counts `json:"all"`

	// Usual says that a write was already repeated before the faults.
	Usual   bool     `json:"usual,omitempty"`
	Repeats []Repeat `json:"repeats,omitempty"` // the first ones
}

// Counts counts writes by how many transactions have committed them.
type Counts struct {
	Once     int `json:"once"`
	Repeated int `json:"repeated"`
}

// Repeat is a write that two transactions have committed.
type Repeat struct {
	Client Ref            `json:"client"`
	First  Ref            `json:"first"`
	Second Ref            `json:"second"`
	Marks  []request.Mark `json:"marks,omitempty"` // see [Trace.Marks]

	// PerAttempt says that the table may have a row for each attempt on purpose.
	PerAttempt bool `json:"per_attempt,omitempty"`
}

// State is what the harness found when it repeated a GET.
type State string

// The states.
const (
	Kept       State = "kept"
	Missing    State = "missing"    // the status was 404 or 410
	Emptied    State = "emptied"    // the status was 200, but the reply had none of the identifiers that clients had written there
	Redirected State = "redirected" // the reply was a redirect, although the same login still reads other resources
)

// Resource is something that a client has read with GET or has created, and that no client has changed or deleted since. The harness has
// read it again at the end of the run.
type Resource struct {
	Group int   `json:"group"` // equal for resources whose requests differ only in values
	Born  int64 `json:"born"`  // when it was first written or read
	Read  Ref   `json:"read"`  // the last GET of a client, or else the request that has created it
	// Exposed is how many kinds of requests that may write the clients have sent since then. Any of them may clean up.
	Exposed int `json:"exposed"`

	State State `json:"state"`
	Seen  int64 `json:"seen"`           // when it was last found to be kept, or first found to be gone
	Trace Trace `json:"trace,omitzero"` // unless it is kept and unchanged

	Change *Change `json:"change,omitempty"` // of one that is kept
	Holds  []int   `json:"holds,omitempty"`  // the claims that it bears out: see [Change.Claim]
}

// Change is a field of a resource that differs from what a client has read, although it stays the same without faults.
type Change struct {
	Field string `json:"field,omitempty"` // its path in a JSON object; "": the whole reply
	// Claim is not 0 if a client's last write had set the field. It is equal for resources that should keep such a value alike.
	Claim int `json:"claim,omitempty"`
}

// hasReverted reports whether a resource is there, but has lost what a client had set.
func (r Resource) hasReverted() bool { return r.Change != nil && r.Change.Claim != 0 }

// MayBeLost reports whether a resource is gone or has reverted. It is lost if another one outlives it.
func (r Resource) MayBeLost() bool { return (r.State != "" && r.State != Kept) || r.hasReverted() }

// ageMargin allows for a resource that is older than its first request shows.
const ageMargin = int64(2 * time.Second)

// Outlives reports whether a resource that is kept shows that another has not gone by itself: it has been kept for as long, and through
// the same kinds of requests.
func (r Resource) Outlives(gone Resource) bool {
	return r.canOutlive(gone) && (r.IsOlder(gone) || r.Seen >= r.outlivesAt(gone))
}

// IsOlder reports whether a resource was both born and last read no later than another.
func (r Resource) IsOlder(other Resource) bool {
	return r.Born <= other.Born && r.Read.Sent <= other.Read.Sent
}

func (r Resource) canOutlive(gone Resource) bool {
	if gone.hasReverted() && !slices.Contains(r.Holds, gone.Change.Claim) {
		return false
	}
	return r.State == Kept && r.Group == gone.Group && r.Exposed >= gone.Exposed
}

// outlivesAt returns when a younger resource has reached the age at which another was gone.
func (r Resource) outlivesAt(gone Resource) int64 {
	return gone.Seen + max(r.Born-gone.Born, r.Read.Sent-gone.Read.Sent) + ageMargin
}

// Lasting returns the groups whose resources stay without faults. Some were read after the faults, and all of those are kept.
func Lasting(all []Resource, calm Calm) map[int]bool {
	lasting := map[int]bool{}
	for _, r := range all {
		if r.Read.Sent >= calm.After {
			soFar, known := lasting[r.Group]
			lasting[r.Group] = r.State == Kept && (soFar || !known)
		}
	}
	return lasting
}
