package campaignfolder

import (
	"fmt"
	"slices"

	"whitewater/internal/campaign/listed"
)

// lacking returns the names of the faults that a shard has left to the others, and that none of those has listed.
// Each shard learns the requests from its own run.
func (c *Checklist) lacking() []string {
	places := c.places()
	return slices.DeleteFunc(slices.Clone(c.OfOthers), func(name string) bool {
		_, found := places[name]
		return found
	})
}

// addLacking makes those faults entries that are not yet tried, as far as the list has more than their names.
func (c *Checklist) addLacking() {
	lacking := c.lacking()
	for _, f := range c.Others {
		if slices.Contains(lacking, f.Name()) {
			c.Entries = append(c.Entries, listed.Result{Fault: f})
		}
	}
}

// completeList names the faults that the list lacks. Those that no shard of a merged checklist has listed count as not yet tried.
func (s *Summary) completeList(m Manifest) {
	if s.Checklist != nil && len(s.Checklist.Gone) > 0 {
		s.Notes = append(s.Notes, "these findings of the earlier list were not tried, because this one lacks their faults: "+some(s.Checklist.Gone))
	}
	if !s.hasAllShards(m) {
		return
	}
	if lacking := s.Checklist.lacking(); len(lacking) > 0 {
		s.Notes = append(s.Notes, "the shards have seen different requests, so none has tried "+some(lacking))
	}
	if m.IsChecklist {
		s.Checklist.addLacking()
	}
}

func (s *Summary) hasAllShards(m Manifest) bool {
	return s.Checklist != nil && m.Shard == 0 && len(s.Missing) == 0
}

// lacksOnlyNames explains why a merged list cannot get some faults.
func lacksOnlyNames(names []string) string {
	return "no shard has tried " + some(names) + ", and the older harness has not stored how to: run the list again, without --shard"
}

// Undivide turns a merged checklist into an undivided one, which has the faults of all shards and can be continued with the command "again".
// The caller must have the lock.
func (f *Folder) Undivide(again string) error {
	list, err := f.Checklist()
	if err != nil {
		return err
	}
	if list != nil {
		list.addLacking()
		if lacking := list.lacking(); len(lacking) > 0 {
			return fmt.Errorf("%s cannot be continued: %s", f.Dir, lacksOnlyNames(lacking))
		}
		list.OfOthers, list.Others = nil, nil
		if err := f.SaveChecklist(*list); err != nil {
			return err
		}
	}
	return f.Update(func(m *Manifest) {
		m.Shard, m.Shards = 1, 1
		m.Merged, m.Searches = nil, nil
		m.Again = again
	})
}
