package launch

import (
	"slices"
	"sync"

	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// workers remembers which services have outlasted the wait for jobs, so that only the first runs spend that time.
type workers struct {
	mu        sync.Mutex
	completes map[string]bool // by service; missing: no run has shown it
}

// learn takes what the run in a folder has shown.
func (w *workers) learn(dir string) {
	services, _ := (&runfolder.Folder{Dir: dir}).Services() // none if the system has not started
	w.mu.Lock()
	defer w.mu.Unlock()
	for name, s := range services {
		w.completes[name] = w.completes[name] || s.Completed
	}
}

// notAwaited returns the system without the waits for its known workers.
func (w *workers) notAwaited(sys *system.System) *system.System {
	w.mu.Lock()
	defer w.mu.Unlock()
	changed := *sys
	changed.Roles = slices.Clone(sys.Roles)
	for i, role := range sys.Roles {
		if completes, known := w.completes[role.Name]; known && !completes {
			changed.Roles[i].EndWithin = 0
		}
	}
	return &changed
}
