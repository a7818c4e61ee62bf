package launch

import (
	"sync"

	"whitewater/internal/evidence/steady"
	"whitewater/internal/runfolder"
)

// learned is the steady state that the runs of a suite have seen, so that only the first ones spend the time to learn it.
type learned struct {
	mu    sync.Mutex
	state steady.State
}

// add takes what the run in a folder has shown.
func (l *learned) add(dir string) {
	record, err := runfolder.ReadSteady(&runfolder.Folder{Dir: dir})
	if err != nil || record.Disturbed { // the next run learns it again
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.state = l.state.With(record.Services)
}

func (l *learned) get() steady.State {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.state
}
