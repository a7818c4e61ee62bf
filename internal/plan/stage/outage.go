package stage

import (
	"context"
	"maps"
	"net"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/pkg/harness/record"
)

// closeTime is how long the kernel may take to close the sockets of processes that have ended.
const closeTime = time.Second

// Halted records that a fault of whole nodes is complete, so that they cannot answer from now on.
func (e *Entry) Halted() { e.beginOutages(e.Nodes) }

// HaltedProcesses is like [Entry.Halted], for a fault that may have hit single processes. These count only if they are a node's server.
func (e *Entry) HaltedProcesses(s *Stage) {
	e.Halted()
	e.beginOutages(s.served(e.Parts))
}

func (e *Entry) beginOutages(nodes []string) {
	now := record.Monotonic()
	for _, n := range nodes {
		e.Outages = append(e.Outages, check.Outage{Node: n, From: now})
	}
}

// served returns the nodes whose server, the process that clients call, is among the parts.
func (s *Stage) served(parts []cluster.Part) (nodes []string) {
	for _, p := range parts {
		if p.Process == s.Endpoint(p.Node).Server {
			nodes = append(nodes, p.Node)
		}
	}
	return nodes
}

// Dead is like [Entry.Halted], for a fault that has ended all processes of its nodes. It also looks whether their ports are closed,
// because a node may be restarted before any client has called it.
func (e *Entry) Dead(ctx context.Context, s *Stage) {
	e.HaltedProcesses(s)
	for i := range e.Outages {
		o := &e.Outages[i]
		if s.System.SharesStack(slices.Index(s.Cluster.Nodes(), o.Node)) { // the other node may listen on its ports
			continue
		}
		for _, address := range slices.Sorted(maps.Values(s.Endpoint(o.Node).Listen)) {
			if staysOpen(ctx, address) {
				o.Sign, o.SignAt = "accepted a connection at "+address, record.Monotonic()
				break
			}
		}
	}
}

// staysOpen reports whether a port accepts connections throughout closeTime.
func staysOpen(ctx context.Context, address string) bool {
	for began := time.Now(); ; {
		conn, err := (&net.Dialer{Timeout: 5 * closeTime}).DialContext(ctx, "tcp", address)
		if err != nil {
			return false
		}
		_ = conn.Close() // nothing was written
		if time.Since(began) >= closeTime {
			return true
		}
		if sleep.For(ctx, retryPause) != nil {
			return false
		}
	}
}

// Wake ends the outages of nodes. Call it just before they are started or continued: they may answer before they are ready.
func (l *Ledger) Wake(c *cluster.Cluster, nodes []string) {
	for _, node := range c.Endpoints() {
		if !slices.Contains(nodes, node.ID) {
			continue
		}
		for _, e := range l.Open() {
			e.wake(node)
		}
	}
}

func (e *Entry) wake(node cluster.Endpoint) {
	for i := range e.Outages {
		if o := &e.Outages[i]; o.Node == node.ID && o.To == 0 {
			o.To = record.Monotonic()
			// After a fault of the server alone, another process may give the status.
			if o.Sign == "" && len(e.Nodes) > 0 && node.StrayStatus >= o.From {
				o.Sign, o.SignAt = "answered a request for its status", node.StrayStatus
			}
		}
	}
}
