package memory

import (
	"cmp"
	"maps"
	"slices"

	"whitewater/internal/campaign/listed"
)

// Divide gives each remembered fault to one of some shards, from 1, so that all get about the same work. All shards agree if they have
// the same memory and arguments. With "lastLearns", the last one gets less, because it runs each test alone.
func (m *Memory) Divide(shards int, lastLearns bool) map[Key]int {
	const copies = 3 // so many try faults at a time, but only one runs those tests
	keys := slices.SortedFunc(maps.Keys(m.Faults), func(a, b Key) int {
		return cmp.Or(cmp.Compare(m.Faults[b].Seconds, m.Faults[a].Seconds), cmp.Compare(a, b))
	})
	shardOf, work := map[Key]int{}, make([]float64, shards)
	for _, t := range m.Suite.Tests {
		if lastLearns {
			work[shards-1] += copies * t.Took.Seconds()
		}
	}
	for _, key := range keys {
		least := slices.Index(work, slices.Min(work))
		work[least] += m.Faults[key].Seconds
		shardOf[key] = least + 1
	}
	return shardOf
}

// Join adds the memory of a shard with its own faults. Of the others, that knows only what earlier lists knew. "isJoined" has the faults
// that some shard has owned so far, and gets these, too. If two have owned one, a finding counts.
func (m *Memory) Join(shard *Memory, own []listed.Result, isJoined map[Key]bool) {
	for key, f := range shard.Faults {
		if _, has := m.Faults[key]; !has {
			m.Faults[key] = f
		}
	}
	for _, r := range own {
		key := KeyOf(r.Name())
		f, has := shard.Faults[key]
		if keepsOther := isJoined[key] && (m.Faults[key].HasFinding() || r.Standing == listed.Untried); has && !keepsOther {
			m.Faults[key] = f
		}
		isJoined[key] = r.Standing != listed.Untried || isJoined[key]
	}
}
