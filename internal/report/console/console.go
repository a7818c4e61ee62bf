package console

import (
	"context"
	"embed"
	"errors"
	"io/fs"
	"log/slog"
	"net/http"
	"slices"
	"sync"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/plan/stage"
	"whitewater/internal/report/page"
	"whitewater/internal/system"
	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos"
)

//go:embed assets
var assets embed.FS

// Options configure a Console. Scenarios and OnNodes are optional; the other fields are required.
type Options struct {
	System    *system.System
	Cluster   *cluster.Cluster
	Proxy     *chaos.Client // nil if the nodes have machines
	Token     bearer.Token
	Shell     Shell
	Scenarios Scenarios

	// OnNodes is called with the names of all nodes at the start, and after a node was added or removed. It may be nil.
	OnNodes func(nodes []string)
}

// Console observes a cluster and acts on it. While it is open, nothing else may call the methods that change the cluster.
type Console struct {
	*observer
	options Options
	stage   *stage.Stage // guarded by acting
	feed    *feed
	runner  *player
	nodes   []string // argument of the last call of OnNodes; only publish uses it
	outside outsideChanges
	handler http.Handler

	acting sync.Mutex // held during an action; guards closed
	closed bool
}

// New starts to observe a cluster. The Console must be closed before the cluster.
func New(options Options) (*Console, error) {
	if options.Token == "" {
		return nil, errors.New("the console needs a token")
	}
	files, err := fs.Sub(assets, "assets")
	if err != nil {
		return nil, err
	}
	o, err := newObserver(options.System, options.Cluster, options.Proxy)
	if err != nil {
		return nil, err
	}
	if len(options.Scenarios.All) > 0 {
		o.can.actions = append(o.can.actions, StartScenario, StopScenario)
	}
	c := &Console{observer: o, options: options, feed: newFeed(), runner: newRunner(options.Scenarios, options.System, o.history.add)}
	c.stage = &stage.Stage{System: options.System, Cluster: options.Cluster, Net: proxy.Control{Client: options.Proxy}, Log: slog.New(slog.DiscardHandler)}
	pages, api := http.NewServeMux(), http.NewServeMux()
	pages.Handle("GET /", http.FileServerFS(files))
	pages.HandleFunc("GET /shared.css", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/css; charset=utf-8")
		_, _ = w.Write([]byte(page.Style())) // the browser may have gone
	})
	pages.HandleFunc("GET /report/{secret}", c.runner.serveReport)
	api.HandleFunc("GET /api/state", c.feed.serveState)
	api.HandleFunc("GET /api/events", c.feed.serveEvents)
	api.HandleFunc("GET /api/scenario/state", c.runner.feed.serveState)
	api.HandleFunc("GET /api/scenario/events", c.runner.feed.serveEvents)
	api.HandleFunc("POST /api/actions", c.serveAction)
	c.handler = c.guard(pages, api)
	c.publish(o.look(context.Background()))
	o.observe(c.publish)
	return c, nil
}

// ServeHTTP implements [http.Handler].
func (c *Console) ServeHTTP(w http.ResponseWriter, r *http.Request) { c.handler.ServeHTTP(w, r) }

// Close waits for the action that is under way, refuses later ones, and ends the scenario that runs. It may be called more than once.
func (c *Console) Close() {
	c.acting.Lock()
	defer c.acting.Unlock()
	c.closed = true
	c.runner.halt()
	c.observer.Close()
}

// publish sends a state to every open page. It calls OnNodes if the nodes have changed.
func (c *Console) publish(s *State) {
	s.Scenarios, s.Run = c.runner.offers, c.runner.last()
	c.feed.publish(s)
	for _, e := range c.outside.see(s) {
		c.history.add(e)
	}
	var nodes []string
	for _, n := range s.Nodes {
		nodes = append(nodes, n.ID)
	}
	if c.options.OnNodes != nil && !slices.Equal(nodes, c.nodes) {
		c.nodes = nodes
		c.options.OnNodes(nodes)
	}
}
