package campaignfolder

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
	"whitewater/internal/base/plural"
	"whitewater/internal/check"
)

// Files has a digest of the contents of each program and file of a system, by name.
type Files map[string]string

// Differences returns the names that only one side has, or that have other contents, in order.
func (f Files) Differences(other Files) []string {
	both := Files{}
	maps.Copy(both, f)
	maps.Copy(both, other)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(both)), func(name string) bool { return f[name] == other[name] })
}

// Noun returns the word for it in messages.
func (m Manifest) Noun() string {
	if m.IsChecklist {
		return "checklist"
	}
	return "hunt"
}

// Difference says why two manifests are not about the same hunt. It returns "" if they are, as far as both can tell.
func (m Manifest) Difference(n Manifest) string {
	isSameSystem := m.Digest == n.Digest || (m.Portable != "" && m.Portable == n.Portable)
	isSameSource := m.Source != "" && m.Source == n.Source && m.Harness != n.Harness // for one harness, its own digests say more
	switch changed := m.Files.Differences(n.Files); {
	case m.System != n.System:
		return fmt.Sprintf("the systems are %q and %q", m.System, n.System)
	case m.IsChecklist != n.IsChecklist:
		return "one is a checklist, and the other a hunt"
	case !isSameSystem && !isSameSource:
		return fmt.Sprintf("the file, flags or program of the system %q differ", m.System)
	case m.identified() && n.identified() && len(changed) > 0:
		return "the contents of " + some(changed) + " differ"
	case !slices.Equal(n.known(m.Without), m.known(n.Without)):
		return "the values of --faults differ"
	case m.Seed != n.Seed:
		return fmt.Sprintf("the seeds are %d and %d", m.Seed, n.Seed)
	case m.Shards != n.Shards:
		return fmt.Sprintf("they have %d and %s", m.Shards, plural.Count(n.Shards, "shard"))
	}
	return ""
}

// known leaves out the kinds of faults that the harness did not have yet when the hunt began.
func (m Manifest) known(kinds []string) []string {
	return slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool {
		return len(m.Unavailable) > 0 && m.Unavailable[kind] == "" && !slices.Contains(m.Faults, kind) && !slices.Contains(m.Without, kind)
	})
}

// some names the first of a list.
func some(names []string) string {
	const most = 3
	named := strings.Join(names[:min(most, len(names))], ", ")
	return phrase.AndMore(named, len(names)-most)
}

// identified reports whether the manifest says which programs have run. One of format 1 does not.
func (m Manifest) identified() bool { return len(m.Files) > 0 }

// IsLastShard is also true if there are no shards.
func (m Manifest) IsLastShard() bool { return m.Shard == m.Shards }

// Vouches reports whether a run was made with the programs that the manifest names.
func (m Manifest) Vouches(r Run) bool { return r.Identified || !m.identified() }

// counts reports whether a run counts for the verdict. Of a run with unknown programs, only a failure does.
func (m Manifest) counts(r Run) bool { return m.Vouches(r) || r.Verdict == check.Fail && !r.Known }
