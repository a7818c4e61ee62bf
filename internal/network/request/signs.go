package request

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/harness/record"
)

// Pattern is something in the requests that often comes with a bug, and proves none.
type Pattern string

// The patterns.
const (
	Twice   Pattern = "twice"    // a POST without a key arrived again, and one of the two got no reply
	GivenUp Pattern = "given-up" // a write of HTTP failed, and no equal one succeeded
	Reused  Pattern = "reused"   // see [Record.Behind]
	Stopped Pattern = "stopped"  // it came at even intervals, and then no more
	Spins   Pattern = "spins"    // it failed or found nothing, hundreds of times in a second
)

// Sign is a pattern in one kind of requests.
type Sign struct {
	Pattern Pattern `json:"pattern"`
	Kind
	At    int64         `json:"at"` // when the first such request was sent
	Count int           `json:"count"`
	Time  time.Duration `json:"time,omitempty"` // Reused: the wait; Stopped: the interval
}

const (
	maxSigns  = 100                    // further ones are left out
	maxWrites = 4096                   // that are remembered at least; older ones are forgotten
	patience  = int64(3 * time.Second) // what is missing for a shorter time may still come
)

// signs finds patterns in bounded memory. It takes requests in the order of their ends.
type signs struct {
	found         []Sign
	writes, older map[uint64]write // by method and content
	failed        map[uint64]Record
	rhythms       map[[2]string]*rhythm // by caller and name
	end, loadEnd  int64
}

// write is what has become of equal requests.
type write struct{ arrived, unanswered bool }

func newSigns() *signs {
	return &signs{writes: map[uint64]write{}, failed: map[uint64]Record{}, rhythms: map[[2]string]*rhythm{}}
}

func noted(all []Sign, p Pattern, r Record, d time.Duration) []Sign {
	if i := slices.IndexFunc(all, func(s Sign) bool { return s.Pattern == p && s.Kind == r.Kind }); i >= 0 {
		all[i].Count++
	} else if len(all) < maxSigns {
		all = append(all, Sign{p, r.Kind, r.Sent, 1, d})
	}
	return all
}

func (s *signs) add(r Record) {
	if s.end = max(s.end, r.Ended); r.Phase == "" {
		s.loadEnd = max(s.loadEnd, r.Sent)
	}
	if r.From == record.Clients || r.IsTurn() { // tests may do all this on purpose
		return
	}
	if r.Lone && r.Outcome != OK && r.Outcome != Error { // hundreds may be lost with one connection
		return
	}
	if r.Behind > 0 {
		s.found = noted(s.found, Reused, r, r.Behind)
	}
	method, _, isHTTP := strings.Cut(r.Name, " /")
	if isHTTP && slices.Contains([]string{"POST", "PUT", "PATCH", "DELETE"}, method) && PurposeOfHTTP(r.Name).MayWrite {
		s.addWrite(r, method)
	}
	key := [2]string{r.From, r.Name}
	if s.rhythms[key] == nil && len(s.rhythms) < maxKinds {
		s.rhythms[key] = &rhythm{}
	}
	if h := s.rhythms[key]; h != nil && h.add(r) {
		s.found = noted(s.found, Spins, r, 0)
	}
}

// addWrite looks for GivenUp and Twice. A POST of MaxScanned bytes or more is never Twice, because only its beginning was compared.
func (s *signs) addWrite(r Record, method string) {
	key := hashOn(r.Content.sum, []byte(method))
	before, unanswered := cmp.Or(s.writes[key], s.older[key]), r.IsUnanswered()
	if strings.HasPrefix(r.Status, "5") || r.Status == "429" || unanswered && !r.Arrived {
		if !before.arrived && len(s.failed) < maxWrites {
			s.failed[key] = r
		}
		return
	}
	if delete(s.failed, key); !r.Arrived || r.Outcome == Error {
		return
	}
	if method == "POST" && !r.Content.keyed && r.Content.asked.scanned < MaxScanned && before.arrived && (unanswered || before.unanswered) {
		s.found = noted(s.found, Twice, r, 0)
	}
	if len(s.writes) >= maxWrites {
		s.writes, s.older = map[uint64]write{}, s.writes
	}
	s.writes[key] = write{true, unanswered}
}

// all returns the signs by time, with those that only the end of a run shows.
func (s *signs) all(dead []Record) []Sign {
	all := slices.Clone(s.found)
	for _, r := range slices.SortedFunc(maps.Values(s.failed), BySent) {
		if s.end-r.Ended > patience {
			all = noted(all, GivenUp, r, 0)
		}
	}
	takenUp := map[string]int64{} // by name; the work may have moved to another node
	for _, h := range s.rhythms {
		takenUp[h.last.Name] = max(takenUp[h.last.Name], h.since)
	}
	for _, h := range s.rhythms {
		until := s.loadEnd // most requests stop with the load
		if slices.ContainsFunc(dead, func(r Record) bool {
			return r.From == h.last.From && time.Duration(r.Sent-h.last.Sent).Abs() < time.Second
		}) {
			until = s.end
		}
		if h.hasStopped(until) && takenUp[h.last.Name] < h.last.Sent {
			all = noted(all, Stopped, h.last, time.Duration(h.interval))
		}
	}
	slices.SortFunc(all, func(a, b Sign) int { return cmp.Compare(a.At, b.At) })
	return all
}
