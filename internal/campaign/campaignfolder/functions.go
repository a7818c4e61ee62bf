package campaignfolder

// Functions is what a run has added to the knowledge of which functions the nodes call.
type Functions struct {
	Untraced string   `json:"untraced,omitempty"` // why it could not see them
	New      Coverage `json:"new,omitempty"`
}

// Coverage says, by package and name, whether each function was called.
type Coverage map[string]map[string]bool

// maxNewBytes keeps a run's record below maxRecordBytes, even if JSON escapes much. Later runs add the rest.
const maxNewBytes = 4 << 20

// Add adds functions and calls, and returns those that were new.
func (c Coverage) Add(other Coverage) Coverage {
	fresh, size := Coverage{}, 0
	for pkg, functions := range other {
		for name, reached := range functions {
			if before, listed := c[pkg][name]; (!listed || reached && !before) && size < maxNewBytes {
				c.set(pkg, name, reached)
				fresh.set(pkg, name, reached)
				size += len(name)
			}
		}
	}
	return fresh
}

func (c Coverage) set(pkg, name string, reached bool) {
	if c[pkg] == nil {
		c[pkg] = map[string]bool{}
	}
	c[pkg][name] = reached
}

// join returns what two records of one run have. Either may be nil.
func (f *Functions) join(other *Functions) *Functions {
	if f == nil || len(f.New) == 0 && other != nil {
		return other
	}
	if other != nil {
		f.New.Add(other.New)
	}
	return f
}

// cover adds up the runs that have watched functions.
func (s *Summary) cover(runs []Run) {
	for _, r := range runs {
		if f := r.Functions; f != nil && f.Untraced != "" {
			s.Untraced = f.Untraced
		} else if f != nil {
			if s.Watched++; s.Coverage == nil {
				s.Coverage = Coverage{}
			}
			s.Coverage.Add(f.New)
		}
	}
}
