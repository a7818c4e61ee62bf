package chaos

import (
	"cmp"
	"slices"

	"whitewater/pkg/chaos/match"
)

// Watch counts the matching frames that msgpack-rpc links receive, before faults act on them. The counts are in the metrics.
type Watch struct {
	Name   string `json:"name"`
	Kind   string `json:"kind"`            // match.Request (default) or match.Response
	Method string `json:"method"`          // "": any; the method of a response is that of its request
	Empty  string `json:"empty,omitempty"` // a field of the body that must be an empty array or nil
	Match  string `json:"match,omitempty"` // an expression over the fields of the body, see package match
}

// AddWatch starts counting on all links, future ones too.
type AddWatch Watch

func (w AddWatch) filter() (match.Filter, error) {
	return match.NewFilter(cmp.Or(w.Kind, match.Request), w.Method, w.Match)
}

// Validate implements Change.
func (w AddWatch) Validate() error {
	if err := validateName(w.Name); err != nil {
		return err
	}
	_, err := w.filter()
	return err
}

func (w AddWatch) apply(st *step) (Watch, error) {
	if st.watch(w.Name) >= 0 {
		return Watch{}, ErrWatchExists
	}
	filter, err := w.filter()
	if err != nil {
		return Watch{}, err
	}
	w.Kind = cmp.Or(w.Kind, match.Request)
	st.watches = append(slices.Clone(st.watches), activeWatch{Watch(w), filter})
	return Watch(w), nil
}

// RemoveWatch stops counting and removes the watch's metrics.
type RemoveWatch struct {
	Name string `json:"name"`
}

// Validate implements Change.
func (RemoveWatch) Validate() error { return nil }

func (r RemoveWatch) apply(st *step) (any, error) {
	i := st.watch(r.Name)
	if i < 0 {
		return nil, ErrWatchNotFound
	}
	st.watches = slices.Delete(slices.Clone(st.watches), i, i+1)
	st.finish = append(st.finish, func() error {
		for _, l := range st.links {
			l.Unwatch(r.Name)
		}
		return nil
	})
	return nil, nil
}

// watch returns the index of a watch, -1 if none has this name.
func (s *state) watch(name string) int {
	return slices.IndexFunc(s.watches, func(w activeWatch) bool { return w.Name == name })
}

// Watches returns all watches in order of creation.
func (s *Server) Watches() []Watch {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make([]Watch, 0, len(s.state.watches))
	for _, w := range s.state.watches {
		all = append(all, w.Watch)
	}
	return all
}
