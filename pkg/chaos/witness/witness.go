package witness

import (
	"hash/maphash"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/pkg/chaos/link"
)

// Options configure a Witness. The zero value is usable.
type Options struct {
	Found  func(Finding) // called with each finding that is kept; must not block or call the Witness
	Limits Limits
}

// Limits bound what a Witness remembers.
type Limits struct {
	Clusters int // clusters to track; messages of further clusters are ignored; 0: 16
	Nodes    int // per cluster; each data directory is a node; 0: 64
	Terms    int // latest terms to remember, per cluster for leaders and per node for votes; 0: 256
	Entries  int // latest log entries to remember, per cluster; 0: 32,768
	Findings int // findings to keep per rule; later ones are only counted; 0: 16
}

func (l Limits) withDefaults() Limits {
	for _, d := range []struct {
		field *int
		value int
	}{{&l.Clusters, 16}, {&l.Nodes, 64}, {&l.Terms, 256}, {&l.Entries, 32768}, {&l.Findings, 16}} {
		if *d.field <= 0 {
			*d.field = d.value
		}
	}
	return l
}

// Witness is a link.Observer that knows Raft.
type Witness struct {
	limits   Limits
	seed     maphash.Seed
	findings *findings
	counts   *counts
	pulse    *pulse
	cleared  atomic.Uint64 // number of calls of Clear

	mu       sync.Mutex // guards clusters, since
	clusters map[string]*cluster
	since    time.Time
}

// New returns a Witness that has seen nothing. Close ends its goroutine.
func New(opts Options) *Witness {
	w := newWitness(opts)
	w.pulse.start()
	return w
}

// newWitness is like New, but does not start the goroutine of the pulse, so it does not detect a suspended process.
func newWitness(opts Options) *Witness {
	limits := opts.Limits.withDefaults()
	return &Witness{
		limits: limits, seed: maphash.MakeSeed(), findings: newFindings(opts.Found, limits.Findings),
		counts: newCounts(), pulse: newPulse(), clusters: make(map[string]*cluster), since: time.Now(),
	}
}

// Close ends the goroutine of the witness. Its findings stay.
func (w *Witness) Close() { w.pulse.stop() }

// Clear deletes all findings, all counts and everything that is known about clusters.
func (w *Witness) Clear() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.cleared.Add(1)
	for _, c := range w.clusters {
		c.close()
	}
	clear(w.clusters)
	w.since = time.Now()
	w.findings.clear()
	w.counts.clear()
}

// Open implements link.Observer.
func (w *Witness) Open(c link.ObservedConnection) link.ConnectionObserver {
	return &connection{w: w, info: c, cleared: w.cleared.Load(), link: w.counts.link(c.Link)}
}

// cluster finds or creates the cluster with this id. It returns nil if that would exceed Limits.Clusters.
func (w *Witness) cluster(id []byte) *cluster {
	w.mu.Lock()
	defer w.mu.Unlock()
	c := w.clusters[string(id)]
	if c == nil && len(w.clusters) < w.limits.Clusters {
		c = newCluster(string(id), w)
		w.clusters[c.id] = c
	}
	return c
}
