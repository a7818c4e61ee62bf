package check

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"whitewater/internal/evidence/observe"
)

func TestEvents_ReturnWhatWasAdded(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var packed Events
		var all, rare []observe.Event
		for i := range rapid.IntRange(0, 40).Draw(t, "events") {
			e := observe.Event{
				Seq: uint64(i) / rapid.Uint64Range(1, 2).Draw(t, "restart"), Last: rapid.Uint64().Draw(t, "last"), Mono: int64(i), Inc: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "inc"), Term: rapid.Uint64Range(1, 2).Draw(t, "term"),
				Event: rapid.SampledFrom([]string{observe.EventAppend, observe.EventCommit, observe.EventVote}).Draw(t, "event"), First: rapid.Uint64Range(1, 5).Draw(t, "first"),
			}
			if e.First += rapid.Uint64Range(0, 1).Draw(t, "high") << 32; e.Event == observe.EventVote {
				e.Candidate = fmt.Sprint("n", i)
				rare = append(rare, e)
			} else {
				for range rapid.IntRange(1, 3).Draw(t, "entries") {
					e.Entries = append(e.Entries, observe.Entry{1, rapid.Uint64Range(0, 1).Draw(t, "checksum")})
				}
			}
			all = append(all, e)
			packed.Add(e)
		}
		if got := slices.Collect(packed.All()); !reflect.DeepEqual(got, all) {
			t.Errorf("all: %v, want %v", got, all)
		}
		if got := slices.Collect(packed.Rare()); !reflect.DeepEqual(got, rare) {
			t.Errorf("rare: %v, want %v", got, rare)
		}
	})
}
