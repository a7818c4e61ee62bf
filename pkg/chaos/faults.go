package chaos

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/chaos/fault"
)

// activeFault is an active message fault on one link.
type activeFault struct {
	*fault.Active
	expiry
}

func (f activeFault) shown() fault.Fault {
	shown := f.Shown()
	shown.ExpiresMS = f.leftMS()
	return shown
}

// AddFault adds a message fault to links that carry messages.
type AddFault struct {
	Targets
	Fault fault.Fault `json:"fault"`
}

// AddedFault is the result of AddFault.
type AddedFault struct {
	Fault fault.Fault `json:"fault"` // with its defaults
	Links []string    `json:"links"`
}

// Validate implements Change.
func (a AddFault) Validate() error {
	if err := validateName(a.Fault.WithDefaults().Name); err != nil {
		return err
	}
	if err := a.Fault.Validate(); err != nil {
		return err
	}
	if err := validateDuration(a.Fault.DurationMS); err != nil {
		return err
	}
	return a.Targets.Validate()
}

func (a AddFault) apply(st *step) (AddedFault, error) {
	f := a.Fault.WithDefaults()
	links, err := st.targets(a.Targets, onlyRPC)
	if err != nil {
		return AddedFault{}, err
	}
	for _, l := range links {
		if l.fault(f.Name) >= 0 {
			return AddedFault{}, ErrFaultExists.more(": %s on %s", f.Name, l.Name)
		}
		active, err := fault.New(f, fault.Site{Seed: st.server.opts.Seed, Link: l.Name, Generation: st.nextGeneration(l.Name, f.Name)})
		if err != nil {
			return AddedFault{}, err
		}
		l.faults = append(slices.Clone(l.faults), activeFault{active, newExpiry(st.now, f.DurationMS)})
		l.ExpectMethod(f.Method)
	}
	return AddedFault{f, namesOf(links)}, nil
}

type generationKey struct{ link, fault string }

// nextGeneration increments and returns the number of times that a fault of this name was added to the link. It returns 0 unless the proxy
// records or replays.
func (s *state) nextGeneration(link, fault string) uint64 {
	if s.generations == nil {
		return 0
	}
	key := generationKey{link, fault}
	s.generations[key]++
	return s.generations[key]
}

// fault returns the index of a message fault, -1 if l has none of this name.
func (l *managedLink) fault(name string) int {
	return slices.IndexFunc(l.faults, func(f activeFault) bool { return f.Name == name })
}

// RemoveFault removes a message fault from one link or, if Link is "", from every link that has it.
type RemoveFault struct {
	Link string `json:"link,omitempty"`
	Name string `json:"name"`
}

// Validate implements Change.
func (RemoveFault) Validate() error { return nil }

func (r RemoveFault) apply(st *step) (AffectedLinks, error) {
	links, err := st.removeFaults(r.Link, r.Name)
	return AffectedLinks{links}, err
}

// removeFaults removes the faults with these names from one link, or from all if link is "".
func (st *step) removeFaults(link string, names ...string) ([]string, error) {
	candidates, err := st.linksOr(link)
	if err != nil {
		return nil, err
	}
	var affected []*managedLink
	for _, l := range candidates {
		kept := slices.DeleteFunc(slices.Clone(l.faults), func(f activeFault) bool { return slices.Contains(names, f.Name) })
		if len(kept) < len(l.faults) {
			l.faults = kept
			affected = append(affected, l)
		}
	}
	if len(affected) == 0 {
		return nil, ErrFaultNotFound.more(": %.64q", strings.Join(names, ", "))
	}
	return namesOf(affected), nil
}

// linksOr returns the link of this name, or all links for "".
func (s *state) linksOr(name string) ([]*managedLink, error) {
	if name == "" {
		return s.sortedLinks(), nil
	}
	l, err := s.link(name)
	return []*managedLink{l}, err
}

// Release forwards the messages that a fault.Hold has held so far, the oldest first. Later messages are held as before. On a link
// that a partition cuts, released messages are lost.
type Release struct {
	Link  string `json:"link,omitempty"`  // "": every link that has the fault
	Name  string `json:"name"`            // the name of the Hold fault
	Count int    `json:"count,omitempty"` // release this many, counted over all links; 0: all
}

// Released is the result of Release.
type Released struct {
	Released int      `json:"released"`
	Links    []string `json:"links"`
}

// Validate implements Change.
func (r Release) Validate() error {
	if r.Count < 0 {
		return fmt.Errorf("count %d: must be positive, or absent for all", r.Count)
	}
	return nil
}

func (r Release) apply(st *step) (Released, error) {
	links, err := st.holding(r.Link, r.Name)
	if err != nil {
		return Released{}, err
	}
	var tickets []uint64
	for _, l := range links {
		tickets = append(tickets, l.faults[l.fault(r.Name)].Held.Tickets()...)
	}
	slices.Sort(tickets)
	if r.Count > 0 && r.Count < len(tickets) {
		tickets = tickets[:r.Count]
	}
	done := Released{Released: len(tickets), Links: []string{}}
	if len(tickets) == 0 {
		return done, nil
	}
	last := tickets[len(tickets)-1]
	for _, l := range links {
		held := &l.faults[l.fault(r.Name)].Held
		if own := held.Tickets(); len(own) == 0 || own[0] > last {
			continue
		}
		done.Links = append(done.Links, l.Name)
		before := held.Promise(last)
		st.undo = append(st.undo, func() { held.Promise(before) })
		st.after = append(st.after, func() { // so that the step's other changes apply to the released messages
			held.Release(last)
			l.Enforce()
		})
	}
	return done, nil
}

// holding returns the links that have a fault.Hold of this name.
func (s *state) holding(link, name string) ([]*managedLink, error) {
	candidates, err := s.linksOr(link)
	if err != nil {
		return nil, err
	}
	var links []*managedLink
	for _, l := range candidates {
		i := l.fault(name)
		if i < 0 {
			continue
		}
		if l.faults[i].Type != fault.Hold {
			return nil, invalidf("fault %q is of type %q: only a %q can be released", name, l.faults[i].Type, fault.Hold)
		}
		links = append(links, l)
	}
	if len(links) == 0 {
		return nil, ErrFaultNotFound.more(": %.64q", name)
	}
	return links, nil
}

// Faults returns the active message faults by link.
func (s *Server) Faults() map[string][]fault.Fault {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make(map[string][]fault.Fault)
	for name, l := range s.state.links {
		if len(l.faults) > 0 {
			all[name] = l.shownFaults()
		}
	}
	return all
}

// LinkFaults returns the message faults of one link, in the order in which they act.
func (s *Server) LinkFaults(link string) ([]fault.Fault, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	l, err := s.state.link(link)
	if err != nil {
		return nil, err
	}
	return l.shownFaults(), nil
}

func (l *managedLink) shownFaults() []fault.Fault {
	shown := make([]fault.Fault, 0, len(l.faults))
	for _, f := range l.faults {
		shown = append(shown, f.shown())
	}
	return shown
}
