package campaignfolder

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"time"
)

// Search says how far a shard has come.
type Search struct {
	Planned float64 `json:"planned"` // seconds
	End     End     `json:"end,omitempty"`
}

// End is the way in which a search has ended.
type End string

// The ends of a search.
const (
	Unfinished End = ""          // it is under way, or was interrupted or killed
	Finished   End = "finished"  // as planned
	Shortened  End = "shortened" // by the deadline, after enough of it
	CutShort   End = "cut-short" // by the deadline, too early for a pass
)

// SetSearch records how far the folder's shard has come. The caller must have the lock.
func (f *Folder) SetSearch(s Search) error {
	return f.Update(func(m *Manifest) { m.Searches = map[int]Search{m.Shard: s} })
}

// further returns the record of a shard that counts if there are two: that of the longer plan, and then the one that came further.
func further(a, b Search) Search {
	order := []End{Unfinished, CutShort, Shortened, Finished}
	if cmp.Or(cmp.Compare(a.Planned, b.Planned), cmp.Compare(slices.Index(order, a.End), slices.Index(order, b.End))) < 0 {
		return b
	}
	return a
}

var forFlag = regexp.MustCompile(` --for=(\S+)`)

// searches returns Searches. Format 1 lacks them, but a shard's command has its time, and its last run ends after that time.
func (m Manifest) searches(runs []Run) map[int]Search {
	if m.Format > 1 || m.Shard == 0 || m.Again == "" {
		return m.Searches
	}
	planned := 10 * time.Minute // the default of format 1
	if flag := forFlag.FindStringSubmatch(m.Again); flag != nil {
		planned, _ = time.ParseDuration(flag[1]) // the harness has printed it
	}
	s := Search{Planned: planned.Seconds()}
	const cleaning = 1 // seconds between the record of a run and the decision about the next
	if slices.ContainsFunc(runs, func(r Run) bool { return r.At+cleaning >= s.Planned }) {
		s.End = Finished
	}
	return map[int]Search{m.Shard: s}
}

// ending says which shards have a search with an end, as in "the search of 1h0m0s in shards 1-2 of 4". It returns "" if none has.
func ending(m Manifest, searches map[int]Search, end End) string {
	var shards []int
	var planned float64
	for _, shard := range slices.Sorted(maps.Keys(searches)) {
		if s := searches[shard]; s.End == end {
			shards, planned = append(shards, shard), max(planned, s.Planned)
		}
	}
	length := time.Duration(planned * float64(time.Second)).Round(time.Millisecond)
	switch {
	case len(shards) == 0:
		return ""
	case m.Shards == 1:
		return fmt.Sprintf("the search of %v", length)
	}
	return fmt.Sprintf("the search of %v in %s of %d", length, NameShards(shards), m.Shards)
}
