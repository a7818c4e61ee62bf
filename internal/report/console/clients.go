package console

import (
	"context"
	"net/http"
	"sync"

	"whitewater/pkg/harness/load"
)

// clients is the load that the page shows.
type clients struct {
	mu   sync.Mutex // guards load
	load *load.Load // nil: none
}

// Use sets the load that the page shows and controls. If the previous load is paused, Use pauses the new one, too.
func (o *observer) Use(l *load.Load) {
	o.clients.mu.Lock()
	defer o.clients.mu.Unlock()
	if o.clients.load != nil && o.clients.load.Paused() {
		l.Pause()
	}
	o.clients.load = l
	o.history.expectWrites()
}

// set stops or starts the load.
func (c *clients) set(paused bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if paused {
		c.load.Pause()
	} else {
		c.load.Resume()
	}
}

// The values of State.Load.
const (
	loadRuns    = "running"
	loadStopped = "stopped"
)

// state returns the value for State.Load: loadRuns, loadStopped, or "" if there is no load.
func (c *clients) state() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.load == nil:
		return ""
	case c.load.Paused():
		return loadStopped
	}
	return loadRuns
}

func (c *Console) planLoad(a Action) (task, error) {
	if c.clients.state() == "" {
		return task{}, refuse(http.StatusConflict, "this cluster has no load")
	}
	word, text := "start", "The clients write and read again."
	if a.Do == StopLoad {
		word, text = "stop", "The clients stopped."
	}
	return task{Result: Result{text, c.options.Shell.load(a, word)}, run: func(context.Context) error {
		c.clients.set(a.Do == StopLoad)
		return nil
	}}, nil
}
