package console

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"whitewater/internal/base/secret"
	"whitewater/internal/check/raft"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/load"
)

const (
	period       = 250 * time.Millisecond // time between two observations
	answerTime   = time.Second            // how long to wait for a node or the proxy to answer
	maxPageBytes = 1 << 20
)

// observer observes a cluster. It changes nothing.
type observer struct {
	system  *system.System
	cluster *cluster.Cluster
	proxy   *chaos.Client // nil: the nodes have machines
	packets packetFaults
	can     abilities
	hide    func(string) string // masks the secrets of the system
	client  *http.Client
	readers map[string]*observe.StatusReader // by node
	history history
	clients clients
	churn   *churn.Watcher
	exited  int64 // time of the last unexpected node exit that was added to history; used only by look()

	stop    context.CancelFunc
	stopped sync.WaitGroup // the goroutine of observe
}

func newObserver(s *system.System, c *cluster.Cluster, proxy *chaos.Client) (*observer, error) {
	readers, err := newReaders(c)
	if err != nil {
		return nil, err
	}
	o := &observer{
		system: s, cluster: c, proxy: proxy, can: abilitiesOf(s, c), client: &http.Client{Transport: &http.Transport{TLSClientConfig: c.Caller.TLS.Clone()}}, readers: readers,
		history: history{nodes: map[string]Node{}}, hide: secret.New(s.Secrets).Hide,
	}
	o.churn, err = churn.Watch(o.metricPages, c.Caller.TLS)
	return o, err
}

// Done records an operation of a client. Use it as OnDone in [load.Options].
func (o *observer) Done(op load.Operation) { o.history.count(op) }

// observe calls show() with a new state four times a second, until Close.
func (o *observer) observe(show func(*State)) {
	var ctx context.Context
	ctx, o.stop = context.WithCancel(context.Background())
	o.stopped.Go(func() {
		ticker := time.NewTicker(period)
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				if s := o.look(ctx); ctx.Err() == nil {
					show(s)
				}
			case <-ctx.Done():
				return
			}
		}
	})
}

// Close ends the observation. It may be called more than once.
func (o *observer) Close() {
	o.stop()
	o.stopped.Wait()
	o.churn.Stop()
	o.client.CloseIdleConnections()
	for _, r := range o.readers {
		r.Close()
	}
}

// look returns the cluster's current state. It queries all nodes and the proxy concurrently.
func (o *observer) look(ctx context.Context) *State {
	ctx, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	endpoints := o.cluster.Endpoints()
	nodes := make([]Node, len(endpoints))
	var asked sync.WaitGroup
	for i, e := range endpoints {
		asked.Go(func() { nodes[i] = o.ask(ctx, e) })
	}
	links, err := o.links(ctx)
	asked.Wait()
	s := &State{At: time.Now(), Links: links, Load: o.clients.state(), HeartbeatLimit: raft.HeartbeatLimit, linksUnknown: err != nil}
	for _, n := range nodes {
		if n.ID != "" {
			s.Nodes = append(s.Nodes, n)
		}
	}
	s.Facts, s.Hidden, s.Actions, s.Faults = o.can.facts, o.can.hidden, o.can.actions, o.can.faults
	for _, e := range o.cluster.Unexpected() {
		if e.Mono > o.exited {
			o.history.add(Event{At: s.At, Text: fmt.Sprintf("%s ended by itself, or another program killed it: %s", o.history.title(e.Node), o.hide(e.How))})
			o.exited = e.Mono
		}
	}
	if s.Load == loadStopped {
		o.history.expectWrites()
	}
	o.history.complete(s)
	if o.can.inspector != nil {
		s.judge()
	} else {
		members := o.cluster.Members()
		s.Nodes = slices.DeleteFunc(s.Nodes, func(n Node) bool { return n.Role == Down && !slices.Contains(members, n.ID) }) // it was removed
		s.judgeByClients(o.history.lastWrite())
		for i, n := range s.Nodes {
			s.Nodes[i].Member = slices.Contains(members, n.ID)
		}
	}
	s.Churn = o.churn.Churn()
	if s.Churn != nil {
		s.ChurnText = s.Churn.String()
	}
	s.Spare = o.spare(s, endpoints)
	if err != nil {
		s.Problems = append(s.Problems, Problem{Text: fmt.Sprintf("The proxy does not answer, so the state of the links is not known: %v.", err)})
	}
	return s
}

// metricPages returns the nodes that have run and serve raftnode's metrics.
func (o *observer) metricPages() []observe.Target {
	var pages []observe.Target
	for _, e := range o.cluster.Endpoints() {
		if e.Started && e.Metrics != "" {
			pages = append(pages, observe.Target{Node: e.ID, URL: e.Metrics})
		}
	}
	return pages
}

// ask returns the state of a node, or a zero Node if the node has never run, or has completed.
func (o *observer) ask(ctx context.Context, e cluster.Endpoint) Node {
	if !e.Started || e.HasCompleted() {
		return Node{}
	}
	n := Node{ID: e.ID, URL: o.hide(e.URL), Role: Silent}
	if e.State == cluster.Running {
		read := o.readPages
		if o.can.inspector != nil {
			read = o.inspect
		}
		_ = read(ctx, &n) // after an error, the role stays Silent
		if o.can.details != nil && n.answers() {
			o.addDetails(ctx, &n)
		}
	}
	switch o.cluster.State(e.ID) { // the state may have changed during the request
	case cluster.Paused:
		n.Role = Paused
	case cluster.Down, cluster.Absent:
		n.Role = Down
	}
	return n
}

// inspect fills n with what the driver finds out.
func (o *observer) inspect(ctx context.Context, n *Node) error {
	s, err := o.can.inspector.Inspect(ctx, o.client, n.URL)
	if err != nil {
		return err
	}
	n.Role, n.Term, n.Leader, n.Last, n.Commit, n.Applied, n.Members = roleOf(s.Role), s.Term, s.Leader, s.Last, s.Commit, s.Applied, s.Members
	n.Heartbeats = s.Heartbeats
	return nil
}

// addDetails adds to n what its status pages cannot say. Those pages alone decide whether the node answers.
func (o *observer) addDetails(ctx context.Context, n *Node) {
	s, err := o.can.details.Inspect(ctx, o.client, n.URL)
	if err != nil || s.Role == "" {
		return
	}
	n.Role, n.Term, n.Leader = roleOf(s.Role), s.Term, s.Leader
	n.Commit, n.Applied, n.Heartbeats = s.Commit, s.Applied, s.Heartbeats
}

// spare returns the first node that can be added and is not in s, because it was removed or has never run; "" if there is none.
func (o *observer) spare(s *State, all []cluster.Endpoint) string {
	add := o.system.Actions[Add]
	for _, e := range all {
		if len(add) > 0 && s.node(e.ID) == nil && !(e.Started && add.Has(system.ProcessStart)) {
			return e.ID
		}
	}
	return ""
}

func roleOf(name string) Role {
	if name == string(Leader) || name == string(Follower) {
		return Role(name)
	}
	return Candidate // or a pre-candidate
}

// present returns the links between nodes that have run, and have not completed.
func (o *observer) present() []cluster.Link {
	shown := map[string]bool{}
	for _, e := range o.cluster.Endpoints() {
		shown[e.ID] = e.Started && !e.HasCompleted()
	}
	return slices.DeleteFunc(o.cluster.Links(), func(l cluster.Link) bool { return !shown[l.From] || !shown[l.To] })
}

// links returns each direction between two nodes, with its faults.
func (o *observer) links(ctx context.Context) ([]Link, error) {
	f, err := o.faults(ctx)
	var all []Link
	places := map[[2]string]int{} // in all
	for _, l := range o.present() {
		cut, faults := len(f.cutting(l)) > 0, f.others(l)
		if o.proxy == nil {
			cut, faults = o.packets.on(l)
		}
		i, seen := places[[2]string{l.From, l.To}]
		if !seen {
			places[[2]string{l.From, l.To}] = len(all)
			all = append(all, Link{From: l.From, To: l.To, Cut: cut, Faults: faults})
			continue
		}
		all[i].Cut = all[i].Cut && cut // a node can have several ports; the direction is cut only if all are
		all[i].Faults = append(all[i].Faults, faults...)
	}
	return all, err
}
