package cluster

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"whitewater/internal/evidence/steady"
	"whitewater/internal/system"
)

// RolesOf returns what a [steady.Tracker] must know about the nodes of a system of services.
func RolesOf(sys *system.System) map[string]steady.Role {
	roles := map[string]steady.Role{}
	for _, r := range sys.Roles {
		holdsTests := slices.Contains(sys.Tests.Services, r.Name)
		role := steady.Role{Service: r.Name, Ignored: holdsTests && r.Spared}
		if !r.Spared && !holdsTests { // otherwise it may be the load, which ends when it likes
			role.MustStay = (r.MayEnd && r.PresumedEnd) || (!r.MayEnd && r.Presumed)
			if r.MayEnd {
				role.EndWithin = time.Duration(r.EndWithin)
			}
		}
		for _, name := range r.NodeNames() {
			roles[name] = role
		}
	}
	return roles
}

// Looker looks at the nodes of a cluster again and again. It must be used by the goroutine that changes the nodes.
type Looker struct {
	cluster *Cluster
	last    time.Time
	used    map[*Node]time.Duration
}

// NewLooker returns a Looker that has not looked yet.
func NewLooker(c *Cluster) *Looker { return &Looker{cluster: c, used: map[*Node]time.Duration{}} }

// Look returns what the nodes do now.
func (l *Looker) Look() (all []steady.Look) {
	elapsed := time.Since(l.last)
	l.last = time.Now()
	for _, n := range l.cluster.nodes {
		look := l.cluster.lifeOf(n)
		look.Listens = n.hasTestOfReadiness() && !n.untested.Load()
		if look.Runs && !look.Listens {
			l.addActivity(n, &look, elapsed)
		}
		all = append(all, look)
	}
	return all
}

// lifeOf returns the part of a look that is about the starts and exits of a node.
func (r *roster) lifeOf(n *Node) steady.Look {
	r.mu.Lock()
	defer r.mu.Unlock()
	look := steady.Look{Node: n.ID, Down: n.process == nil || n.state == Down || n.state == Absent}
	if n.process == nil {
		return look
	}
	look.Began = n.startedAt
	if watched, ok := n.process.(*supervisor); ok {
		look.Began = watched.life.Load().beganAt
	}
	look.Runs = !current(n.process).HasExited()
	if n.readyAt >= look.Began {
		look.ReadyAt = n.readyAt
	}
	if n.state == Absent {
		look.Completed = n.endedAt
	}
	for _, e := range r.unexpected {
		switch {
		case e.Node != n.ID || !e.Restarted:
		case e.Clean:
			look.CleanExits++
		default:
			look.Failures++
			look.LastFailure = e.How
		}
	}
	return look
}

func (l *Looker) addActivity(n *Node, look *steady.Look, elapsed time.Duration) {
	a := activityOf(n.process)
	used := l.used[n]
	look.Busy = a.isBusy(&used, elapsed) || a.isRunnable()
	look.Used = used
	l.used[n] = used

	var open sockets
	if l.cluster.opts.Machines {
		open = a.sockets()
	}
	if n.untested.Load() {
		look.Loopback = l.cluster.noteLateServer(n, open)
	}
	look.Listens = len(open.public) > 0
	if look.Listens { // the timers of a server say nothing about its start
		return
	}
	threads := a.sleep()
	look.Sleep = threads.longest
	look.LongSleep = threads.long
	look.Connected = open.connections > 0
	look.Dormant = threads.dormant && l.cluster.opts.Machines && open.connections == 0
}

func (n *Node) hasTestOfReadiness() bool {
	r := n.spec.Ready
	return cmp.Or(r.Output, r.HTTP, r.Ask) != "" || r.Run != nil || len(n.addresses()) > 0
}

// noteLateServer makes an untested node a server like any other if it listens on a port of its image. If it does so only for its own
// machine, that address is returned.
func (r *roster) noteLateServer(n *Node, open sockets) (loopback string) {
	for _, number := range n.role.PortNumbers {
		port := strconv.Itoa(number)
		if !slices.Contains(open.public, port) {
			loopback = cmp.Or(loopback, open.loopback[port])
			continue
		}
		r.mu.Lock()
		n.untested.Store(false)
		n.lateStart = time.Since(n.started)
		r.mu.Unlock()
		return ""
	}
	return loopback
}

func (r *roster) lateStartOf(n *Node) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	return n.lateStart
}

// LongestLateStart returns the longest time that a node took to serve after it was taken for a job or a worker. No call has waited for that.
func (c *Cluster) LongestLateStart() (longest time.Duration) {
	for _, n := range c.nodes {
		longest = max(longest, c.lateStartOf(n))
	}
	return longest
}

// SkippedTime returns how much time all skips of a cluster have left out.
func SkippedTime(c *Cluster) time.Duration {
	if c.starter.skipper == nil {
		return 0
	}
	return c.starter.skipper.Offset()
}
