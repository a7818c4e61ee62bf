package storage

// scarce reports whether Options.Reclaim is set and the disk is nearly full: it has no room for two snapshots and twice MinFreeBytes.
func (s *snapshots) scarce() bool {
	free, ok := s.freeToReclaim()
	return ok && free/2 < s.minFree+s.newestUsable().Size
}

// leastFree returns how many bytes a snapshot that begins now must leave free.
func (s *snapshots) leastFree() int64 {
	if free, ok := s.freeToReclaim(); ok {
		return min(s.minFree, free/2)
	}
	return s.minFree
}

// freeToReclaim returns the free space. ok is false if Options.Reclaim does not apply, or if the measurement fails. Log.FreeSpace
// reports such a failure.
func (s *snapshots) freeToReclaim() (free int64, ok bool) {
	if !s.reclaim || s.minFree <= 0 {
		return 0, false
	}
	free, err := s.dir.fs.Free(s.dir.root)
	return free, err == nil
}
