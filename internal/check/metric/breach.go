package metric

import (
	"fmt"
	"math"
	"strings"
	"time"

	"whitewater/internal/check/rate"
)

// lateCounting is how long after an event a program may count it.
const lateCounting = 500 * time.Millisecond

// breach is a proof that a rule was broken.
type breach struct {
	seriesID
	when int64
	by   float64 // how far the values were from the rule
	text string
}

// sight is what some readings show of a rule.
type sight struct {
	held   bool    // some of them keep it
	breach *breach // the earliest
}

func (s *sight) add(other sight) {
	s.held = s.held || other.held
	if other.breach != nil && (s.breach == nil || other.breach.when < s.breach.when) {
		s.breach = other.breach
	}
}

// ofSeries judges a stretch by a rule that is about each series alone.
func (r Rule) ofSeries(id seriesID, s stretch) sight {
	if r.MaxRate != nil {
		return r.ofCounter(id, s)
	}
	var seen sight
	since := 0 // the first of the readings that are all outside the bounds
	for i, now := range s {
		by := r.beyond(now.value, now.value)
		if by == 0 {
			seen.held, since = true, i+1
			continue
		}
		if lasted := time.Duration(max(0, now.from-s[since].to)); lasted >= r.For {
			seen.breach = &breach{id, now.to, by, fmt.Sprintf("%s was %s on %s", id.key, number(now.value), id.node)}
			if r.For != 0 {
				seen.breach.text += fmt.Sprintf(", and had been out of bounds for %.1f s", lasted.Seconds())
			}
			break
		}
	}
	return seen
}

func (r Rule) ofCounter(id seriesID, s stretch) sight {
	readings := make([]rate.Reading, len(s))
	for i, one := range s {
		if math.IsInf(one.value, 1) {
			return sight{breach: &breach{id, one.to, one.value, fmt.Sprintf("%s was +Inf on %s", id.key, id.node)}}
		}
		readings[i] = rate.Reading{
			Value: one.value, Seconds: time.Duration(one.from - s[0].from).Seconds(), Slack: time.Duration(one.to - one.from).Seconds(), Mono: one.to,
		}
	}
	a, b, found := rate.Limit{Rise: *r.MaxRate, Per: r.per(), Late: lateCounting}.Exceeded(readings)
	if !found {
		return sight{held: len(s) > 1}
	}
	took := b.Seconds + b.Slack - a.Seconds
	return sight{breach: &breach{id, b.Mono, (b.Value - a.Value) / took, fmt.Sprintf("%s rose from %s to %s within %.2f s on %s",
		id.key, number(a.Value), number(b.Value), took, id.node)}}
}

// spread is the values of one node within a window.
type spread struct {
	node      string
	low, high float64
}

func (s spread) values() string {
	if s.low == s.high {
		return number(s.low)
	}
	return number(s.low) + " to " + number(s.high)
}

// ofNodes judges the tracks of one key on several nodes within a window. A node whose readings do not cover it is left out.
func (r Rule) ofNodes(group []track, from, to int64) sight {
	var all []spread
	for _, t := range group {
		if s := t.over(from, to); s != nil {
			low, high := s.extremes()
			all = append(all, spread{t.node, low, high})
		}
	}
	sum := spread{}
	highestLow, lowestHigh, negative := math.Inf(-1), math.Inf(1), false
	for _, s := range all {
		sum.low, sum.high, negative = sum.low+s.low, sum.high+s.high, negative || s.low < 0
		highestLow, lowestHigh = max(highestLow, s.low), min(lowestHigh, s.high)
	}
	b := breach{seriesID: seriesID{key: group[0].key}, when: to}
	judged := len(all) == len(group)
	switch {
	case r.Equal:
		judged, b.by = len(all) > 1, highestLow-lowestHigh
	case judged:
		b.by = r.beyond(sum.low, sum.high)
	case !negative && len(all) > 0: // the nodes that are missing can only add to the sum
		b.by = r.beyond(sum.low, math.Inf(1))
	}
	if b.by <= 0 || math.IsNaN(b.by) { // infinite values can be equal
		return sight{held: judged}
	}
	var words []string
	for _, s := range all {
		words = append(words, s.values()+" on "+s.node)
	}
	if b.text = fmt.Sprintf("for %v, %s was %s", time.Duration(to-from), b.key, strings.Join(words, ", ")); !r.Equal {
		b.text += ", which makes " + sum.values()
	}
	return sight{breach: &b}
}

// byKey divides sorted tracks into those with the same key.
func byKey(tracks []track) (groups [][]track) {
	begin := 0
	for i, t := range tracks {
		if i+1 == len(tracks) || tracks[i+1].key != t.key {
			groups, begin = append(groups, tracks[begin:i+1]), i+1
		}
	}
	return groups
}
