package writelog

import (
	"maps"
	"slices"
)

// leastPolls is how often a client repeats a read in vain if it waits for something.
const leastPolls = 3

// claim says that a field of the resources in a group keeps what a client's write has put there.
type claim struct {
	group int
	path  string
	word  uint64 // of a value without digits, such as a state: a worker may move on from one state, and leave another
}

// noteContent remembers what a GET has shown, and which fields of that the last write to the resource has set. "earlier" may be nil.
func (s *reads) noteContent(one, earlier *read, reply []byte) {
	one.shows = fieldsOf(reply)
	var last touch
	for _, key := range one.keys {
		word := s.words[key]
		if word.mayBePending {
			return
		}
		if word.last > last.last {
			last = word
		}
	}
	one.lastWrite = last.last
	one.set = map[string]*value{}
	isSameWrite := earlier != nil && earlier.lastWrite == last.last
	isOnlyWrite := earlier != nil && !isSameWrite && earlier.lastWrite >= last.previous
	if isSameWrite && maps.Equal(earlier.shows, one.shows) {
		one.repeats = earlier.repeats + 1
	}
	var before fields
	if isSameWrite || isOnlyWrite {
		before = earlier.shows
	}
	for path, now := range one.shows {
		old, had := before[path]
		switch {
		case had && old == now: // a client may send back what it has read, which sets nothing
			if by, isSet := earlier.set[path]; isSet {
				one.set[path] = by
			}
		case last.wrote.has(path, now):
			one.set[path] = nil
		case had && isOnlyWrite:
			one.set[path] = &old
		}
	}
}

// isCompared reports whether both the client's GET and the harness's have shown the content of a resource.
func (p *probe) isCompared() bool { return p.State == Kept && p.read.shows != nil && p.shows != nil }

func (p *probe) claimOn(path string) claim {
	if shown := p.read.shows[path]; !shown.hasDigit {
		return claim{p.Group, path, shown.exact}
	}
	return claim{group: p.Group, path: path}
}

// noteChanges compares each resource with what the client had read. Only those fields count that never change in the resources which
// clients have read after the faults. That leaves out times, counters, and the work of workers.
func noteChanges(probes []probe, calm Calm) {
	stays, isUsual := stableFields(probes, calm)
	numbers := map[claim]int{}
	numberOf := func(c claim) int {
		if numbers[c] == 0 {
			numbers[c] = len(numbers) + 1
		}
		return numbers[c]
	}
	for i := range probes {
		p := &probes[i]
		p.Change, p.Holds = nil, nil
		if !p.isCompared() {
			continue
		}
		for _, path := range slices.Sorted(maps.Keys(p.read.shows)) {
			then, now := p.read.shows[path], p.shows[path]
			before, isSet := p.read.set[path]
			switch {
			case !stays[claim{group: p.Group, path: path}], p.shows.mayOmit(path):
			case then == now && isSet:
				p.Holds = append(p.Holds, numberOf(p.claimOn(path)))
			case then == now, p.hasReverted():
			case isSet && then.meaning != now.meaning && (before == nil || *before == now):
				p.Change = &Change{Field: nameOfField(path), Claim: numberOf(p.claimOn(path))}
			case isUsual[claim{p.Group, path, now.timeless}] && !isUsual[claim{p.Group, path, then.timeless}]: // a fault had only delayed it
			case p.read.repeats >= leastPolls: // the client has waited for a change, and has given up too early
			case then.timeless != now.timeless && p.Change == nil:
				p.Change = &Change{Field: nameOfField(path)}
			}
		}
	}
}

// stableFields says for each field of a group whether it has stayed the same without faults, and which values it has had then.
func stableFields(probes []probe, calm Calm) (stays, isUsual map[claim]bool) {
	stays = map[claim]bool{}
	isUsual = map[claim]bool{}
	for _, p := range probes {
		if !p.isCompared() || p.Read.Sent < calm.After {
			continue
		}
		for path, then := range p.read.shows {
			field := claim{group: p.Group, path: path}
			isUsual[claim{p.Group, path, then.timeless}] = true
			soFar, known := stays[field]
			stays[field] = then == p.shows[path] && (soFar || !known)
		}
	}
	return stays, isUsual
}
