package chaos

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/chaos/toxic"
)

// Toxic is a fault that acts on a link's byte stream, as the control API shows it. Package toxic has the types and their attributes.
type Toxic struct {
	Attributes json.RawMessage `json:"attributes"` // an object; absent attributes are 0
	Name       string          `json:"name"`       // "": <type>_<stream>
	Type       string          `json:"type"`       // toxic.Latency, …
	Stream     string          `json:"stream"`     // "downstream" (default) or "upstream"
	Toxicity   *float32        `json:"toxicity"`   // share of connections that it affects, 0 to 1; nil: 1

	DurationMS int64 `json:"duration_ms,omitempty"` // 0: until it is removed
	ExpiresMS  int64 `json:"expires_ms,omitempty"`  // in API responses: the time left until the toxic is removed
}

func (t Toxic) withDefaults() Toxic {
	if t.Stream == "" {
		t.Stream = stream.Downstream.String()
	}
	if t.Name == "" {
		t.Name = t.Type + "_" + t.Stream
	}
	if t.Toxicity == nil {
		t.Toxicity = new(float32(1))
	}
	return t
}

// Validate reports the first field whose value is not allowed.
func (t Toxic) Validate() error {
	_, err := newActiveToxic(time.Time{}, t)
	return err
}

// activeToxic is an active toxic. It is not modified: an update creates another one.
type activeToxic struct {
	*toxic.Toxic
	stream     string // as the user wrote it
	durationMS int64
	expiry
}

func newActiveToxic(now time.Time, t Toxic) (*activeToxic, error) {
	t = t.withDefaults()
	i := slices.IndexFunc(directions(), func(d stream.Direction) bool { return strings.EqualFold(t.Stream, d.String()) })
	if i < 0 {
		return nil, ErrInvalidStream
	}
	a := toxic.NewAttributes(t.Type)
	if a == nil {
		return nil, ErrInvalidToxicType
	}
	if err := validateName(t.Name); err != nil {
		return nil, err
	}
	if err := validateToxicity(*t.Toxicity); err != nil {
		return nil, err
	}
	if err := validateDuration(t.DurationMS); err != nil {
		return nil, err
	}
	if err := readAttributes(a, t.Attributes); err != nil {
		return nil, err
	}
	return &activeToxic{
		Toxic:  &toxic.Toxic{ID: new(int), Name: t.Name, Type: t.Type, Dir: directions()[i], Toxicity: *t.Toxicity, Attributes: a},
		stream: t.Stream, durationMS: t.DurationMS, expiry: newExpiry(now, t.DurationMS),
	}, nil
}

func directions() []stream.Direction { return []stream.Direction{stream.Upstream, stream.Downstream} }

func (t *activeToxic) shown() Toxic {
	text, err := json.Marshal(t.Attributes)
	if err != nil {
		panic(fmt.Sprintf("attributes of toxic %s: %v", t.Type, err)) // cannot happen: attributes are structs of numbers
	}
	return Toxic{Attributes: text, Name: t.Name, Type: t.Type, Stream: t.stream, Toxicity: &t.Toxicity, DurationMS: t.durationMS, ExpiresMS: t.leftMS()}
}

// readAttributes reads text into a. Attributes that text does not mention keep their value.
func readAttributes(a toxic.Attributes, text json.RawMessage) error {
	if len(text) > 0 {
		if err := json.Unmarshal(text, a); err != nil {
			return ErrBadBody.more(": %v", err)
		}
	}
	return a.Validate()
}

func validateToxicity(share float32) error {
	if !(share >= 0 && share <= 1) { // true for NaN, too
		return fmt.Errorf("toxicity is %v: must be from 0 to 1, the share of connections that the toxic affects", share)
	}
	return nil
}

// AddToxic appends a toxic to the toxics of its direction. It affects open connections, too.
type AddToxic struct {
	Link  string `json:"link"`
	Toxic Toxic  `json:"toxic"`
}

// Validate implements Change.
func (a AddToxic) Validate() error { return a.Toxic.Validate() }

func (a AddToxic) apply(st *step) (Toxic, error) {
	l, err := st.link(a.Link)
	if err != nil {
		return Toxic{}, err
	}
	t, err := newActiveToxic(st.now, a.Toxic)
	if err != nil {
		return Toxic{}, err
	}
	if l.toxic(t.Name) >= 0 {
		return Toxic{}, ErrToxicExists
	}
	l.toxics = append(slices.Clone(l.toxics), t)
	return t.shown(), nil
}

// toxic returns the index of a toxic, -1 if l has none of this name.
func (l *managedLink) toxic(name string) int {
	return slices.IndexFunc(l.toxics, func(t *activeToxic) bool { return t.Name == name })
}

func (s *state) toxic(link, name string) (*managedLink, int, error) {
	l, err := s.link(link)
	if err != nil {
		return nil, 0, err
	}
	i := l.toxic(name)
	if i < 0 {
		return nil, 0, ErrToxicNotFound
	}
	return l, i, nil
}

// UpdateToxic changes a toxic; a nil field is not changed. The new attributes also apply to data that already waits in the toxic.
type UpdateToxic struct {
	Link       string          `json:"link"`
	Name       string          `json:"name"`
	Attributes json.RawMessage `json:"attributes,omitempty"` // absent attributes keep their value
	Toxicity   *float32        `json:"toxicity,omitempty"`
	DurationMS *int64          `json:"duration_ms,omitempty"` // from now on; 0: until it is removed
}

// Validate implements Change.
func (u UpdateToxic) Validate() error {
	if u.Toxicity != nil {
		if err := validateToxicity(*u.Toxicity); err != nil {
			return err
		}
	}
	if u.DurationMS != nil {
		return validateDuration(*u.DurationMS)
	}
	return nil
}

func (u UpdateToxic) apply(st *step) (Toxic, error) {
	l, i, err := st.toxic(u.Link, u.Name)
	if err != nil {
		return Toxic{}, err
	}
	old := l.toxics[i]
	changed, inner := *old, *old.Toxic
	changed.Toxic = &inner
	inner.Attributes = toxic.NewAttributes(old.Type)
	if err := readAttributes(inner.Attributes, old.shown().Attributes); err != nil {
		return Toxic{}, invalid(err)
	}
	if err := readAttributes(inner.Attributes, u.Attributes); err != nil {
		return Toxic{}, invalid(err)
	}
	if u.Toxicity != nil {
		inner.Toxicity = *u.Toxicity
	}
	if u.DurationMS != nil {
		changed.durationMS, changed.expiry = *u.DurationMS, newExpiry(st.now, *u.DurationMS)
	}
	l.toxics = slices.Clone(l.toxics)
	l.toxics[i] = &changed
	return changed.shown(), nil
}

// RemoveToxic removes a toxic. It does not wait for the connections. Removing a timeout toxic closes all connections of the link. Toxiproxy
// does the same, and tests written for it expect their clients to reconnect.
type RemoveToxic struct {
	Link string `json:"link"`
	Name string `json:"name"`
}

// Validate implements Change.
func (RemoveToxic) Validate() error { return nil }

func (r RemoveToxic) apply(st *step) (any, error) {
	l, i, err := st.toxic(r.Link, r.Name)
	if err != nil {
		return nil, err
	}
	removed := l.toxics[i]
	st.dropToxics(l, func(t *activeToxic) bool { return t == removed })
	return nil, nil
}

// dropToxics removes each toxic t for which gone(t) is true. Removing a timeout toxic closes the open connections.
func (st *step) dropToxics(l *managedLink, gone func(*activeToxic) bool) {
	if slices.ContainsFunc(l.toxics, func(t *activeToxic) bool { return gone(t) && t.Type == toxic.Timeout }) {
		st.newEpoch(l)
	}
	l.toxics = slices.DeleteFunc(slices.Clone(l.toxics), gone)
}

// Toxic returns one toxic of a link.
func (s *Server) Toxic(link, name string) (Toxic, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	l, i, err := s.state.toxic(link, name)
	if err != nil {
		return Toxic{}, err
	}
	return l.toxics[i].shown(), nil
}
