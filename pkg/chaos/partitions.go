package chaos

import (
	"maps"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/pkg/chaos/link"
)

// activePartition is an active Partition, with nodes in place of named groups.
type activePartition struct {
	Partition
	expiry
}

func (p Partition) apply(st *step) (Partition, error) {
	p = p.withDefaults()
	if st.partitions[p.Name] != nil {
		return Partition{}, ErrPartitionExists
	}
	if err := st.expandPartition(&p); err != nil {
		return Partition{}, err
	}
	active := &activePartition{p, newExpiry(st.now, p.DurationMS)}
	shown := st.shownPartition(active)
	if len(shown.Links) == 0 {
		return Partition{}, invalidf("groups %q: no link runs between them in the direction to be cut; name nodes that a link has as source and target", p.Groups)
	}
	st.partitions[p.Name] = active
	st.log.Info("partition", "partition", p.Name, "shape", p.Shape, "groups", p.Groups, "nodes", p.Nodes, "mode", p.Mode, "direction", p.Direction)
	return shown, nil
}

// expandPartition replaces named groups by their nodes.
func (s *state) expandPartition(p *Partition) error {
	var err error
	if p.Shape == ShapeRing {
		if p.Nodes, err = s.expand("nodes", p.Nodes); err == nil && len(p.Nodes) < smallestRing {
			err = invalidf("nodes: in a ring of %s all are neighbours; name at least %d", plural.Count(len(p.Nodes), "node"), smallestRing)
		}
		return err
	}
	groups := make([][]string, len(p.Groups))
	for i, g := range p.Groups {
		if groups[i], err = s.expand("groups", g); err != nil {
			return err
		}
	}
	p.Groups = groups
	return s.validateNodes("groups", slices.Concat(groups...))
}

// Heal ends a partition.
type Heal struct {
	Name string `json:"name"`
}

// Validate implements Change.
func (Heal) Validate() error { return nil }

func (h Heal) apply(st *step) (Partition, error) {
	p := st.partitions[h.Name]
	if p == nil {
		return Partition{}, ErrPartitionNotFound
	}
	delete(st.partitions, h.Name)
	st.log.Info("partition healed", "partition", h.Name)
	return st.shownPartition(p), nil
}

// HealAll ends every partition.
type HealAll struct{}

// Validate implements Change.
func (HealAll) Validate() error { return nil }

func (HealAll) apply(st *step) ([]Partition, error) {
	healed := st.shownPartitions()
	clear(st.partitions)
	st.log.Info("all partitions healed")
	return healed, nil
}

// Partitions returns all partitions, sorted by name.
func (s *Server) Partitions() []Partition {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state.shownPartitions()
}

func (s *state) shownPartitions() []Partition {
	shown := make([]Partition, 0, len(s.partitions))
	for _, name := range slices.Sorted(maps.Keys(s.partitions)) {
		shown = append(shown, s.shownPartition(s.partitions[name]))
	}
	return shown
}

func (s *state) shownPartition(p *activePartition) Partition {
	shown := p.Partition
	shown.ExpiresMS = p.leftMS()
	shown.Links = []string{}
	for _, l := range s.sortedLinks() {
		if p.Cut(l.Source, l.Target) != (link.Cut{}) {
			shown.Links = append(shown.Links, l.Name)
		}
	}
	return shown
}
