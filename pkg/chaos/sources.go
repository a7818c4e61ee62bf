package chaos

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"whitewater/pkg/chaos/process"
)

// Source maps the name of a node to its process. Links with different sources can share a listen address. The proxy finds the process that
// opened a connection, and gives the connection to the link with that source.
//
// A source also includes the descendants of the process, and the members of the process group that it leads. This holds even after the
// process has ended. Processes that are registered as sources themselves are not included. A process that has left both belongs to the
// source that the variable CHAOSPROXY_SOURCE names in its environment, or in that of an ancestor.
type Source struct {
	Name    string `json:"name"` // the node, as in Proxy.Source
	PID     int    `json:"pid"`
	Command string `json:"command"`         // the first 15 bytes of the program's name
	Ended   bool   `json:"ended,omitempty"` // the process has ended; another one with the same PID is not the source
}

// PutSource registers the running process of a node. Use it after each start of the node. If the process connects to a shared address
// before it is registered, the connection waits for the registration. The wait ends at the latest one second after the process started.
type PutSource struct {
	Name string `json:"name"`
	PID  int    `json:"pid"`
	Of   string `json:"of,omitempty"` // for a further process of a node: the source whose links it uses
}

// Validate implements Change.
func (p PutSource) Validate() error {
	if err := validateName(p.Name); err != nil {
		return err
	}
	if p.PID <= 0 {
		return fmt.Errorf("pid %d of source %q: must be the id of a running process", p.PID, p.Name)
	}
	return nil
}

func (p PutSource) apply(st *step) (Source, error) {
	if err := needsLinux("naming a process as a source", "give each link its own listen address"); err != nil {
		return Source{}, err
	}
	found, err := process.Read(p.PID)
	if errors.Is(err, process.ErrNotFound) {
		return Source{}, invalidf("pid %d of source %q: no such process runs", p.PID, p.Name)
	}
	if err != nil {
		return Source{}, err
	}
	for name, other := range st.sources {
		if name != p.Name && other.Is(found) {
			return Source{}, invalidf("pid %d of source %q: the process is source %q already; remove that first", p.PID, p.Name, name)
		}
	}
	found.Of = p.Of
	next := maps.Clone(st.sources)
	next[p.Name] = found
	st.setSources(next)
	return shownSource(p.Name, found), nil
}

// RemoveSource removes a source. Its open connections stay on their links.
type RemoveSource struct {
	Name string `json:"name"`
}

// Validate implements Change.
func (RemoveSource) Validate() error { return nil }

func (r RemoveSource) apply(st *step) (any, error) {
	if _, ok := st.sources[r.Name]; !ok {
		return nil, ErrSourceNotFound
	}
	next := maps.Clone(st.sources)
	delete(next, r.Name)
	st.setSources(next)
	return nil, nil
}

// setSources replaces the table of sources. After the step, open connections that now belong to another link are reset.
func (st *step) setSources(next process.Table) {
	st.sources = next
	st.finish = append(st.finish, func() error {
		st.server.callers.set(next)
		return nil
	})
	shared := make(map[*address]bool)
	for _, l := range st.links {
		if a := l.port.address; !shared[a] {
			shared[a] = true
			st.after = append(st.after, a.resetMoved)
		}
	}
}

func shownSource(name string, p process.Process) Source {
	now, err := process.Read(p.PID)
	return Source{Name: name, PID: p.PID, Command: p.Command, Ended: err != nil || !now.Is(p)}
}

// Sources returns all sources, sorted by name.
func (s *Server) Sources() []Source {
	s.mu.Lock()
	sources := s.state.sources
	s.mu.Unlock()
	all := make([]Source, 0, len(sources))
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		all = append(all, shownSource(name, sources[name]))
	}
	return all
}
