package jepsen

import (
	"maps"
	"math"
	"slices"
)

// skew tells a file in the true order, whose clients have different clocks, from one that joins several logs. The time goes back in both.
// But in the first, the clients take turns, and one offset for each clock brings all times into the order of the lines.
type skew struct {
	clients  map[string]*clientClock
	last     stamped
	entries  int
	setbacks int // entries at which the time goes back
	running  int
	overlaps bool // two operations have run at the same time

	// For two clients: by how much the second one's clock must at least be behind the first one's. "strict" compares all neighbouring
	// entries. "sure" allows entries to overtake each other, and compares only a completion with the entry before its invocation.
	strict, sure map[[2]int]float64
}

type clientClock struct {
	number      int
	first, last int     // its entries
	back        float64 // how far the time went back at its first entry
	before      stamped // the entry before its last invocation
}

type stamped struct {
	client *clientClock
	stamp  float64
}

// wander is the share by which the offset of two clocks may change during a history.
const wander = 0.2

func newSkew() *skew {
	return &skew{clients: map[string]*clientClock{}, strict: map[[2]int]float64{}, sure: map[[2]int]float64{}}
}

func (s *skew) add(name []byte, stamp float64, invokes bool) {
	c := s.clients[string(name)]
	if c == nil {
		c = &clientClock{number: len(s.clients), first: s.entries, back: s.last.stamp - stamp}
		s.clients[string(name)] = c
	}
	here := stamped{c, stamp}
	demand(s.strict, s.last, here)
	if stamp < s.last.stamp {
		s.setbacks++
	}
	if invokes {
		s.overlaps, s.running, c.before = s.overlaps || s.running > 0, s.running+1, s.last
	} else {
		demand(s.sure, c.before, here)
		s.running--
	}
	c.last, s.last, s.entries = s.entries, here, s.entries+1
}

// demand records that one entry was not later than another.
func demand(behind map[[2]int]float64, earlier, later stamped) {
	if earlier.client == nil {
		return
	}
	pair, by := [2]int{earlier.client.number, later.client.number}, earlier.stamp-later.stamp
	if known, found := behind[pair]; !found || by > known {
		behind[pair] = by
	}
}

// explains reports whether different clocks explain all times.
func (s *skew) explains() bool {
	// Without overlaps, the program may write an invocation only with its completion. Such lines are not in the true order.
	if !s.overlaps || len(s.sure) == 0 {
		return s.takeTurns() && s.haveOffsets(s.strict, 0)
	}
	return s.takeTurns() && s.haveOffsets(s.sure, wander)
}

// inBlocks reports whether the time goes back as rarely as in joined logs. These have no seam if a client also has the first or last lines.
func (s *skew) inBlocks() bool {
	const longestTurn = 10 // entries
	return s.setbacks < len(s.clients) && s.entries > longestTurn*s.setbacks
}

// takeTurns reports whether the file has no seam: a line after which only new clients follow, and at which the time goes back further
// than it does between clients that take turns.
func (s *skew) takeTurns() bool {
	clients := slices.SortedFunc(maps.Values(s.clients), func(a, b *clientClock) int { return a.number - b.number })
	var atSeams, within float64
	part, parts, reached := make([]int, len(clients)), 0, -1
	for _, c := range clients {
		if c.first > reached {
			parts, atSeams = parts+1, max(atSeams, c.back)
		}
		part[c.number], reached = parts, max(reached, c.last)
	}
	for pair, by := range s.strict {
		if part[pair[0]] == part[pair[1]] {
			within = max(within, by)
		}
	}
	return atSeams <= within*(1+wander)
}

// haveOffsets reports whether some offsets meet all demands, each lowered by a share. This is the search of Bellman and Ford. It needs
// about one round for each distinct clock, so it can give up early.
func (s *skew) haveOffsets(behind map[[2]int]float64, share float64) bool {
	const mostRounds = 200
	pairs := slices.SortedFunc(maps.Keys(behind), func(a, b [2]int) int { return slices.Compare(a[:], b[:]) })
	offsets := make([]float64, len(s.clients))
	for range mostRounds {
		met := true
		for _, pair := range pairs {
			if least := offsets[pair[0]] + behind[pair] - share*math.Abs(behind[pair]); offsets[pair[1]] < least {
				offsets[pair[1]], met = least, false
			}
		}
		if met {
			return true
		}
	}
	return false
}
