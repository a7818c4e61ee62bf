package writelog

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"slices"
	"time"

	"whitewater/internal/network/request"
)

// The limits of Reread.
const (
	mostReread   = 200 // resources
	perFault     = 3   // of each group, the last that were read before a fault
	perCalm      = 12  // of each group, those that were read after the faults
	readingTime  = int64(10 * time.Second)
	confirmAfter = int64(time.Second)
	longestWait  = int64(30 * time.Second) // for a resource to grow as old as one that is gone
)

// Reader repeats requests of clients.
type Reader struct {
	// Get returns the status and the body of the reply. The status is 0 if there is none.
	Get   func(context.Context, Get) (status int, body []byte)
	Now   func() int64
	Sleep func(context.Context, time.Duration) error
}

// probe is a resource that is being read again. Its state is "" while no reply has shown it.
type probe struct {
	Resource
	read  *read
	shows fields // now
}

// Reread repeats some of the clients' successful GET requests. The load must have ended. "faults" has the times at which they began.
//
// A resource counts as gone or reverted only if a second request confirms that. If only younger resources of its group are kept, Reread waits until
// one of them is as old, because they may all expire.
func (t *Tracker) Reread(ctx context.Context, reader Reader, calm Calm, faults []int64) []Resource {
	if t.stopped {
		return nil
	}
	probes := t.choose(calm, faults)
	deadline := reader.Now() + readingTime
	for i := range probes {
		if reader.Now() < deadline {
			probes[i].look(ctx, reader)
		}
	}
	forgetExpiredLogins(probes)
	noteChanges(probes, calm)
	witnesses, at := awaited(probes, calm, reader.Now())
	if at == 0 {
		return t.resourcesOf(probes)
	}
	if reader.Sleep(ctx, time.Duration(at-reader.Now())) != nil {
		return nil
	}
	deadline = reader.Now() + readingTime
	for _, p := range withCalmPeers(witnesses, probes, calm) {
		p.look(ctx, reader)
	}
	for i := range probes {
		switch p := &probes[i]; {
		case !p.MayBeLost():
		case reader.Now() < deadline:
			p.look(ctx, reader)
		default:
			p.State = ""
		}
	}
	noteChanges(probes, calm)
	return t.resourcesOf(probes)
}

// withCalmPeers adds the resources from after the faults whose group has one that has reverted. They may yet show that a worker does that.
func withCalmPeers(witnesses []*probe, probes []probe, calm Calm) []*probe {
	for i := range probes {
		p := &probes[i]
		isRevertedPeer := func(other probe) bool { return other.Group == p.Group && other.hasReverted() }
		if p.Read.Sent >= calm.After && slices.ContainsFunc(probes, isRevertedPeer) && !slices.Contains(witnesses, p) {
			witnesses = append(witnesses, p)
		}
	}
	return witnesses
}

func (p *probe) isGone() bool { return p.State != "" && p.State != Kept }

func (p *probe) look(ctx context.Context, reader Reader) {
	wasGone := p.isGone()
	status, body := reader.Get(ctx, p.read.Get)
	switch {
	case status == http.StatusNotFound, status == http.StatusGone:
		p.State = Missing
	case status/100 == 3 && status != http.StatusNotModified:
		p.State = Redirected
	case status != http.StatusOK:
		p.State = ""
	case len(p.read.written) > 0 && !hasAny(body, p.read.written):
		p.State = Emptied
	default:
		p.State = Kept
	}
	p.shows = fieldsOf(body)
	isAsBefore := (wasGone && p.isGone()) || (p.hasReverted() && p.State == Kept)
	if !isAsBefore {
		p.Seen = reader.Now()
	}
}

// forgetExpiredLogins takes back each redirect that may lead to a form for logging in.
func forgetExpiredLogins(probes []probe) {
	for i := range probes {
		p := &probes[i]
		hasSameLogin := func(other probe) bool {
			return other.State == Kept && other.Group == p.Group && maps.EqualFunc(other.read.Header, p.read.Header, slices.Equal)
		}
		if p.State == Redirected && !slices.ContainsFunc(probes, hasSameLogin) {
			p.State = ""
		}
	}
}

func hasAny(body []byte, tokens []request.Token) bool {
	return slices.ContainsFunc(request.Identifiers(string(body)), func(word string) bool {
		return slices.Contains(tokens, request.TokenOf([]byte(word)))
	})
}

// awaited returns the young resources that must be read once more, and when. The time is 0 if nothing is gone that may be lost.
func awaited(probes []probe, calm Calm, now int64) (witnesses []*probe, at int64) {
	var all []Resource
	for _, p := range probes {
		if p.State != "" {
			all = append(all, p.Resource)
		}
	}
	lasting := Lasting(all, calm)
	for _, gone := range all {
		if !gone.MayBeLost() || !lasting[gone.Group] {
			continue
		}
		at = max(at, now+confirmAfter)
		if slices.ContainsFunc(all, func(r Resource) bool { return r.Outlives(gone) }) {
			continue
		}
		if p := firstToOutlive(probes, gone); p != nil && p.outlivesAt(gone) <= now+longestWait {
			at = max(at, p.outlivesAt(gone))
			if !slices.Contains(witnesses, p) {
				witnesses = append(witnesses, p)
			}
		}
	}
	return witnesses, at
}

func firstToOutlive(probes []probe, gone Resource) (first *probe) {
	for i := range probes {
		if p := &probes[i]; p.canOutlive(gone) && (first == nil || p.outlivesAt(gone) < first.outlivesAt(gone)) {
			first = p
		}
	}
	return first
}

// choose returns the resources to read again, the youngest first. In that order, one that expires meanwhile has no older one that is kept.
func (t *Tracker) choose(calm Calm, faults []int64) (probes []probe) {
	groups := map[string][]*read{}
	for _, one := range t.reads.byTime() {
		if !t.reads.isTouched(one) {
			groups[one.group] = append(groups[one.group], one)
		}
	}
	maps.DeleteFunc(groups, func(_ string, all []*read) bool { // these have nothing to compare
		return all[0].ref.Sent >= calm.After || all[len(all)-1].ref.Sent < calm.After
	})
	for number, name := range slices.Sorted(maps.Keys(groups)) {
		for _, one := range sample(groups[name], calm, faults, max(perFault, mostReread/len(groups)-perCalm)) {
			resource := Resource{Group: number, Born: one.born, Read: one.ref, Exposed: t.reads.exposure(one)}
			probes = append(probes, probe{Resource: resource, read: one})
		}
	}
	slices.SortStableFunc(probes, func(a, b probe) int { return cmp.Compare(b.Read.Sent, a.Read.Sent) })
	return probes
}

// sample takes reads in the order of time. It returns some from after the faults, and up to "most" earlier ones. It prefers the oldest,
// and then the last before each fault, because a system loses its latest writes first.
func sample(all []*read, calm Calm, faults []int64, most int) []*read {
	countBefore := func(when int64) int {
		n, _ := slices.BinarySearchFunc(all, when, func(one *read, when int64) int { return cmp.Compare(one.ref.Sent, when) })
		return n
	}
	early := all[:countBefore(calm.After)]
	wanted := []*read{early[0]}
	for back := 1; back <= perFault; back++ {
		for _, began := range faults {
			if n := min(countBefore(began), len(early)); n >= back {
				wanted = append(wanted, early[n-back])
			}
		}
	}
	var chosen []*read
	for _, one := range append(wanted, spread(early, most)...) {
		if len(chosen) < most && !slices.Contains(chosen, one) {
			chosen = append(chosen, one)
		}
	}
	return append(chosen, spread(all[len(early):], perCalm)...)
}

// spread returns up to n elements at even distances, beginning with the first.
func spread(all []*read, n int) (some []*read) {
	n = min(n, len(all))
	for i := range n {
		some = append(some, all[i*len(all)/n])
	}
	return some
}

func (t *Tracker) resourcesOf(probes []probe) (all []Resource) {
	for _, p := range slices.Backward(probes) {
		if p.isGone() || p.Change != nil {
			p.Trace = Trace{Requests: []Ref{p.Read}, Marks: t.marksOf(p.read.written)}
			for _, token := range p.read.written {
				if origin := t.sent[token].first; !slices.Contains(p.Trace.Requests, origin) {
					p.Trace.Requests = append(p.Trace.Requests, origin)
				}
			}
		}
		if p.State != "" {
			all = append(all, p.Resource)
		}
	}
	return all
}
