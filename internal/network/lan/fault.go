package lan

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"slices"
	"time"
)

// Path is one direction of the traffic that one node began with another one: the TCP connections that Caller opened, and the exchanges
// between two UDP ports in which it sent the first datagram.
type Path struct {
	Caller, Callee string
	Replies        bool // the packets from Callee to Caller
}

// Fault is an effect on the packets of a path. Faults that share a name are counted and ended together.
type Fault struct {
	Name string
	Path
	Effect Effect
}

// Effect is a [Cut], a [Loss], a [Delay], a [Bandwidth] or a [Slicer].
type Effect interface {
	// shape returns the packets that take the place of p, and whether it has hit p.
	shape(r *rule, p packet) (out []packet, hit bool)
}

// rule is an active fault.
type rule struct {
	Fault
	rand   *rand.Rand
	losing bool             // Loss: the last packet was lost
	free   time.Time        // Bandwidth, Slicer: when the next packet may leave
	cut    map[flow]*stream // Cut: the TCP connections that it has hit
}

// Change ends the faults with these names and begins others, all at one moment. A name that no fault has is ignored. After an error
// nothing has changed.
func (l *LAN) Change(end []string, begin []Fault) error {
	for _, f := range begin {
		if f.Caller == f.Callee || !slices.Contains(l.nodes, f.Caller) || !slices.Contains(l.nodes, f.Callee) {
			return fmt.Errorf("fault %s: no path leads from %q to %q", f.Name, f.Caller, f.Callee)
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	ended := map[*lane][]*rule{}
	end = slices.Sorted(slices.Values(end))
	for _, n := range l.lanes {
		n.rules = slices.DeleteFunc(n.rules, func(r *rule) bool {
			_, ends := slices.BinarySearch(end, r.Name)
			if ends {
				ended[n] = append(ended[n], r)
			}
			return ends
		})
	}
	for _, f := range l.betweenStacks(begin) {
		at := route{slices.Index(l.nodes, f.Caller), slices.Index(l.nodes, f.Callee), f.Replies}
		if f.Replies {
			at.from, at.to = at.to, at.from
		}
		if l.lanes[at] == nil {
			l.lanes[at] = &lane{route: at}
		}
		id := fnv.New64a()
		fmt.Fprint(id, f.Name, f.Path)
		l.lanes[at].rules = append(l.lanes[at].rules, &rule{Fault: f, rand: rand.New(rand.NewPCG(l.seed, id.Sum64()))})
	}
	for n, rules := range ended {
		l.release(n, rules)
	}
	return nil
}

// betweenStacks moves faults to the network stacks that their nodes use. Where several paths of a fault become one, only the first counts.
func (l *LAN) betweenStacks(faults []Fault) (moved []Fault) {
	first := map[Fault]Path{}
	for _, f := range faults {
		key := Fault{Name: f.Name, Path: Path{l.Stack(f.Caller), l.Stack(f.Callee), f.Replies}}
		if first[key] = cmp.Or(first[key], f.Path); first[key] == f.Path && key.Caller != key.Callee {
			moved = append(moved, Fault{f.Name, key.Path, f.Effect})
		}
	}
	return moved
}

// Hits returns the number of packets that the faults of each name have hit. The counts of ended faults stay.
func (l *LAN) Hits() map[string]uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.hits)
}

// SetPower turns the machine of a node off or on. While it is off, no packet passes between it and other nodes. So they do not see its
// kernel close the connections of killed processes. A network stack that nodes share goes off with the last of them.
func (l *LAN) SetPower(node string, on bool) error {
	l.mu.Lock()
	l.off[node] = !on
	on = on || l.isUsedByOthers(node)
	l.mu.Unlock()
	name := "power of " + l.Stack(node)
	var cuts []Fault
	for _, other := range l.nodes {
		if other == node || on {
			continue
		}
		for _, replies := range []bool{false, true} {
			cuts = append(cuts, Fault{name, Path{node, other, replies}, Cut{}}, Fault{name, Path{other, node, replies}, Cut{}})
		}
	}
	return l.Change([]string{name}, cuts)
}
