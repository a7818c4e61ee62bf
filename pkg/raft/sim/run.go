package sim

import (
	"fmt"
	"runtime/debug"
	"strings"
	"time"

	"whitewater/pkg/raft/protocol"
)

// run is one cluster under one plan.
type run struct {
	*queue
	o    Options
	plan Plan

	servers  []*server // the first members, then the spares
	byID     map[protocol.NodeID]*server
	network  network
	clients  []*client
	oracle   oracle
	liveness liveness
	history  history
	faults   faults
	loss     diskLoss
	crossing *crossing // nil: no second cluster has the same names

	digest     digest
	operations uint64 // number of operations that have begun
	events     int
	acting     protocol.NodeID // node that got the last input
	counts     map[string]int
	failure    *Failure // the first one; nothing happens after it
}

// Run runs a cluster according to plan and checks it. The result depends only on the arguments: there is no clock, no goroutine and no
// other randomness. The exception is the final search for linearizability, which gives up after judgeLimit and then sets
// Counts["undecided"].
func Run(o Options, plan Plan) (report Report) {
	r := newRun(o, plan)
	defer func() { report = r.report() }()
	defer func() {
		if v := recover(); v != nil {
			r.broken(panicCheck(v), "%s: %v\n%s", r.acting, v, debug.Stack())
		}
	}()
	r.begin()
	r.advance(plan.Duration, never)
	r.heal()
	r.converge()
	r.loseDisks()
	r.nameMorePeers()
	return report
}

func never() bool { return false }

// panicCheck returns the check that a panic of a node belongs to.
func panicCheck(v any) string {
	name, _, found := strings.Cut(fmt.Sprint(v), ":")
	for _, c := range Checks {
		if found && c.Name == name {
			return name
		}
	}
	return NoPanic
}

func newRun(o Options, plan Plan) *run {
	r := &run{queue: &queue{}, o: o, plan: plan, byID: map[protocol.NodeID]*server{}, counts: map[string]int{}}
	r.network = newNetwork(r)
	r.oracle = newOracle(r)
	r.liveness.r = r
	r.faults = newFaults(r)
	var founders []protocol.NodeID
	for i := range plan.Nodes {
		founders = append(founders, nodeID(i))
	}
	for i := range plan.Nodes + plan.Spares {
		s := newServer(r, i, founders)
		r.servers, r.byID[s.id] = append(r.servers, s), s
	}
	for i := range plan.Clients {
		r.clients = append(r.clients, newClient(r, i))
	}
	return r
}

// nodeID returns the name of node i, counted from 0.
func nodeID(i int) protocol.NodeID { return protocol.NodeID(fmt.Sprintf("n%d", i+1)) }

// begin starts the nodes and schedules requests and faults.
func (r *run) begin() {
	for _, s := range r.servers {
		s.start()
	}
	for _, request := range r.plan.Requests {
		if request.Client < len(r.clients) {
			c := r.clients[request.Client]
			r.at(request.At, func() { c.ask(request) })
		}
	}
	for _, f := range r.plan.Faults {
		r.at(f.At, func() { r.faults.inject(f) })
	}
	r.faults.operate()
}

// advance runs events until done() is true, a check fails, or d has passed. It reports whether done() became true.
func (r *run) advance(d time.Duration, done func() bool) bool {
	for end := r.now + d; r.failure == nil && !done(); {
		if !r.next(end) {
			return done()
		}
	}
	return r.failure == nil
}

// time returns the virtual time.
func (r *run) time() time.Time { return time.Unix(0, 0).Add(r.now) }

// broken ends the run with a failure, unless there is one already. The failure names the nodes, indexes and operations among
// args.
func (r *run) broken(check, format string, args ...any) {
	if r.failure != nil {
		return
	}
	r.failure = &Failure{Check: check, At: r.now, Message: fmt.Sprintf(format, args...)}
	for _, arg := range args {
		switch arg := arg.(type) {
		case protocol.NodeID:
			r.failure.Nodes = append(r.failure.Nodes, arg)
		case protocol.Index:
			r.failure.Indexes = append(r.failure.Indexes, arg)
		case protocol.Position:
			r.failure.Indexes = append(r.failure.Indexes, arg.Index)
		case Operation:
			r.failure.Operations = append(r.failure.Operations, arg.ID)
		}
	}
	r.trace("", r.failure)
}

// trace reports a step.
func (r *run) trace(node protocol.NodeID, what Happening) {
	if r.o.Trace != nil {
		r.o.Trace(Step{At: r.now, Node: node, What: what})
	}
}

func (r *run) report() Report {
	return Report{
		Plan: r.plan, Failure: r.failure, Digest: uint64(r.digest),
		Events: r.events, Simulated: r.now, Counts: r.counts,
	}
}
