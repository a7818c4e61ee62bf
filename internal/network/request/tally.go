package request

import (
	"cmp"
	"crypto/rand"
	"maps"
	"slices"
)

const (
	maxKinds   = 5000 // further requests are counted by their two nodes alone
	maxDead    = 100
	maxResting = 100
	others     = "(others)"
)

// Summary sums up the requests of a run.
type Summary struct {
	Totals []Total  `json:"totals"`
	Dead   []Record `json:"dead,omitempty"`   // the oldest of each dead connection; no turns, which may need no answer
	Missed uint64   `json:"missed,omitempty"` // requests that came too fast to be recorded
	Signs  []Sign   `json:"signs,omitempty"`
	Key    string   `json:"key,omitempty"` // of the marks
	// Resting has the requests after which a connection was idle for LongIdle during the timeline. AnyName stands for a link on which
	// one was idle at all.
	Resting []Kind `json:"resting,omitempty"`
}

// Total counts the requests of one kind.
type Total struct {
	Kind
	Outcomes map[Outcome]int `json:"outcomes"`
	Start    Served          `json:"start,omitzero"`
	Timeline Served          `json:"timeline,omitzero"`
	Allows   []Action        `json:"allows,omitempty"` // see [Record]
	// RateLimited says that a reply had the status of a rate limit.
	RateLimited bool `json:"rate_limited,omitempty"`
}

// Served counts the requests of a phase that the callee has answered.
type Served struct {
	Empty  int `json:"empty,omitempty"` // with that status
	Others int `json:"others,omitempty"`
	// EmptyEffects counts those of Empty that may still have changed data, such as a script without a result.
	EmptyEffects int `json:"empty_effects,omitempty"`
}

func (s *Served) add(other Served) {
	s.Empty += other.Empty
	s.Others += other.Others
	s.EmptyEffects += other.EmptyEffects
}

func (t *Total) count(r Record) {
	t.Outcomes[r.Outcome]++
	t.allow(r.Allows)
	t.RateLimited = t.RateLimited || IsRateLimit(r.Status)
	one := Served{Others: 1}
	if r.Status == Empty {
		one = Served{Empty: 1}
	}
	if r.Change == Committed {
		one.EmptyEffects = one.Empty
	}
	if r.Replied != 0 && r.Phase == Starting {
		t.Start.add(one)
	} else if r.Replied != 0 && r.Phase != Checking {
		t.Timeline.add(one)
	}
}

// IsRateLimit takes a status of HTTP or of gRPC.
func IsRateLimit(status string) bool { return status == "429" || status == "grpc 8" }

func (t *Total) add(other *Total) {
	for outcome, n := range other.Outcomes {
		t.Outcomes[outcome] += n
	}
	t.allow(other.Allows)
	t.RateLimited = t.RateLimited || other.RateLimited
	t.Start.add(other.Start)
	t.Timeline.add(other.Timeline)
}

func (t *Total) allow(actions []Action) {
	for _, a := range actions {
		if at, has := slices.BinarySearch(t.Allows, a); !has {
			t.Allows = slices.Insert(t.Allows, at, a)
		}
	}
}

// Tally makes a summary, in bounded memory.
type Tally struct {
	paths   paths
	totals  map[Kind]*Total
	dead    []Record
	resting []Kind
	signs   *signs
	key     string
	words   vocabulary
}

// NewTally returns an empty tally.
func NewTally() *Tally {
	return &Tally{paths: paths{}, totals: map[Kind]*Total{}, signs: newSigns(), key: rand.Text(), words: vocabulary{}}
}

// Add counts a request. It returns it without the values that the tally has learned so far.
func (t *Tally) Add(r Record) Record {
	r.Name, r.Marks = t.paths.general(r.Kind), r.Content.marks(t.key)
	if r.Call == r.Sent && r.Call != NoCall {
		r.Words = t.words.wordsOf(&r.Content)
	}
	r.Writes = slices.Clone(r.Writes)
	for i, name := range r.Writes {
		r.Writes[i] = t.paths.general(Kind{To: r.To, Port: r.Port, Protocol: r.Protocol, Name: name})
	}
	t.signs.add(r)
	if t.of(r.Kind).count(r); r.Outcome == Dead && r.Protocol != TCP && len(t.dead) < maxDead &&
		!slices.ContainsFunc(t.dead, func(older Record) bool { return older.Connection == r.Connection }) {
		t.dead = append(t.dead, r)
	}
	return r
}

// Rests notes that a connection has been idle: see [Summary].
func (t *Tally) Rests(k Kind) {
	k.Name = t.paths.general(k)
	if len(t.resting) < maxResting && !slices.Contains(t.resting, k) {
		t.resting = append(t.resting, k)
	}
}

func (t *Tally) of(kind Kind) *Total {
	if t.totals[kind] == nil && len(t.totals) >= maxKinds {
		kind = Kind{From: kind.From, To: kind.To, Name: others}
	}
	if t.totals[kind] == nil {
		t.totals[kind] = &Total{Kind: kind, Outcomes: map[Outcome]int{}}
	}
	return t.totals[kind]
}

// Summary returns the totals in order. What the tally has learned late also applies to the first requests.
func (t *Tally) Summary() Summary {
	merged := NewTally()
	for kind, total := range t.totals {
		kind.Name = t.paths.general(kind)
		merged.of(kind).add(total)
	}
	s := Summary{Signs: t.signs.all(t.dead), Resting: slices.Clone(t.resting), Key: t.key}
	for i := range s.Signs {
		s.Signs[i].Name = t.paths.general(s.Signs[i].Kind)
	}
	for _, r := range t.dead {
		r.Name = t.paths.general(r.Kind)
		s.Dead = append(s.Dead, r)
	}
	for _, kind := range slices.SortedFunc(maps.Keys(merged.totals), func(a, b Kind) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To), cmp.Compare(a.Port, b.Port), cmp.Compare(a.Name, b.Name))
	}) {
		s.Totals = append(s.Totals, *merged.totals[kind])
	}
	return s
}
