package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

// How long a service must have been at rest before its start counts as over.
const (
	shortRest = 200 * time.Millisecond // if it listens on all its ports
	longRest  = time.Second
)

// gatePoll is the time between two looks at a service that is starting. The kernel counts processor time in steps of 10 ms.
const gatePoll = 100 * time.Millisecond

// longestInstall is how long a script's private server is taken for a temporary one. Under the instruments of a node, or on a busy host,
// it can outlive the first health check that Docker would make.
const longestInstall = 30 * time.Second

var errTemporaryServer = errors.New("its health check passes, but its entrypoint is still at work, and it listens only for itself")

// healthPass describes the last process of a node that has passed its health check.
type healthPass struct {
	process host.Process // nil: there is none
	ports   []string     // the node's ports on which it listened then
	listens bool         // on any port
}

// startLook is what a starting service does at one moment.
type startLook struct {
	listening []string // ports that other machines can reach
	connected bool
	working   bool // it uses a processor or a disk, or its processes have changed
	pausing   bool // a script sleeps, and goes on before Docker's next check
	dormant   bool // no thread wakes by itself before Docker's next check
}

// startSigns say how to recognise the end of a service's start.
type startSigns struct {
	ports     []string // those of the file or the image
	mayBeIdle bool     // it may be a worker that never listens on them
	earlier   healthPass
}

// restNeeded returns how long a service must look like this, without working, until its start is over. "possible" is false if the look
// shows that the start goes on, or cannot show its end.
func (s startSigns) restNeeded(look startLook) (rest time.Duration, possible bool) {
	listens := len(look.listening) > 0
	listensOn := func(ports []string) bool {
		return listens && !slices.ContainsFunc(ports, func(port string) bool { return !slices.Contains(look.listening, port) })
	}
	restarted := s.earlier.process != nil
	switch {
	case restarted && listensOn(s.earlier.ports):
		return 0, true
	case restarted && !s.earlier.listens && look.connected:
		return 0, true
	case restarted && !s.earlier.listens:
		return shortRest, true
	case look.pausing:
		return 0, false
	case listensOn(s.ports):
		return shortRest, true
	case listens:
		return longRest, true
	case len(s.ports) > 0 && !s.mayBeIdle: // it may be the temporary server of an entrypoint, which listens only on loopback
		return 0, false
	}
	return longRest, look.connected || look.dormant
}

// healthGate decides when the health check of a node may run. While a process starts, a check can do harm: it may create a file as root
// that the server then cannot read, or pass at a temporary server. So it runs only when Docker would run it, until the start is over.
type healthGate struct {
	node    *Node
	applies bool

	process host.Process // the fields below are about this one
	began   time.Time
	due     time.Time // of Docker's next check
	open    bool      // the start is over

	looked, restSince time.Time
	used              time.Duration
	members           []int
}

func newHealthGate(n *Node) *healthGate {
	isHealthcheck := n.spec.Ready.Run != nil && cmp.Or(n.role.Ready, &n.system.Ready).Run == nil
	return &healthGate{node: n, applies: isHealthcheck && !n.isSide() && n.system.NextHealthcheck(0) > 0}
}

// allows reports whether a check may begin now.
func (g *healthGate) allows(ctx context.Context) bool {
	if !g.applies {
		return true
	}
	g.followRestart()
	g.open = g.open || g.hasStarted()
	return g.open || !time.Now().Before(g.due) || g.isLastChance(ctx)
}

// check runs a check that the gate allows. A pass at a temporary server does not count, because the dependents would then be refused.
func (g *healthGate) check(ctx context.Context, test probe) (time.Duration, error) {
	canRefuse := g.applies && !g.isLastChance(ctx)
	wasInstalling := canRefuse && g.isInstalling() // the script may end during the check, or on a busy host only begin
	wait, err := test(ctx)
	if err == nil && canRefuse && (wasInstalling || g.isInstalling()) {
		err = errTemporaryServer
	}
	g.note(err == nil)
	return wait, err
}

// isInstalling reports whether the entrypoint script of a new server still runs, and nothing listens for other machines yet.
func (g *healthGate) isInstalling() bool {
	n := g.node
	if !n.installs || !n.shouldListen() || time.Since(g.began) >= longestInstall {
		return false
	}
	a := activityOf(g.process)
	return a.hasShell() && len(a.sockets().public) == 0
}

// followRestart begins anew if the node has another process.
func (g *healthGate) followRestart() {
	n := g.node
	process, began := n.process, n.started
	if watched, ok := n.process.(*supervisor); ok {
		l := watched.life.Load()
		process = l
		began = l.began
	}
	if process == g.process {
		return
	}
	*g = healthGate{node: n, applies: true, process: process, began: began, open: process == n.healthy.process}
	g.due = began.Add(n.system.NextHealthcheck(0))
}

// isLastChance reports whether the wait is nearly over, and ends before Docker's next check. Without a check, a sound service would fail.
func (g *healthGate) isLastChance(ctx context.Context) bool {
	const oneCheck = 2 * time.Second
	deadline, limited := ctx.Deadline()
	if !limited {
		return false
	}
	reserve := max(oneCheck, deadline.Sub(g.began)/4)
	return time.Until(deadline) < reserve && deadline.Sub(g.due) < oneCheck
}

func (g *healthGate) hasStarted() bool {
	n := g.node
	signs := startSigns{ports: n.portNumbers(), mayBeIdle: n.role.Presumed}
	if !n.installs { // otherwise its data is gone, and the setup runs again
		signs.earlier = n.healthy
	}
	look := g.look()
	rest, possible := signs.restNeeded(look)
	if !possible || look.working {
		g.restSince = g.looked
	}
	return possible && g.looked.Sub(g.restSince) >= rest
}

func (g *healthGate) look() startLook {
	a := activityOf(g.process)
	open := a.sockets()
	members := g.process.Members()
	slices.Sort(members)
	look := startLook{listening: open.public, connected: open.outward > 0}
	look.working = a.isBusy(&g.used, time.Since(g.looked)) || a.isRunnable() || !slices.Equal(members, g.members)
	look.pausing, look.dormant = a.waitsWithin(g.due.Sub(g.began))
	g.members = members
	g.looked = time.Now()
	return look
}

// note takes the result of a check.
func (g *healthGate) note(passed bool) {
	switch {
	case !g.applies:
	case passed:
		listening := activityOf(g.process).sockets().public
		ports := slices.DeleteFunc(g.node.portNumbers(), func(port string) bool { return !slices.Contains(listening, port) })
		g.node.healthy = healthPass{process: g.process, ports: ports, listens: len(listening) > 0}
	case !time.Now().Before(g.due):
		g.due = g.began.Add(g.node.system.NextHealthcheck(time.Since(g.began)))
	}
}

// whyClosed explains why no check has run yet.
func (g *healthGate) whyClosed() error {
	return fmt.Errorf("it is still starting, so its health check first runs after %v, as under Docker", g.node.system.NextHealthcheck(0))
}

// shouldListen reports whether the node is meant to be a server. With a command of its own it lacks the ports of its image, because it may
// be a worker. But other services rarely wait for the health of a worker.
func (n *Node) shouldListen() bool {
	imageListens := n.role.Pinned != nil && len(n.role.Pinned.Ports) > 0
	awaitsIt := func(other system.Role) bool { return other.DependsOn[n.role.Name] == system.Healthy }
	return len(n.portNumbers()) > 0 || (imageListens && slices.ContainsFunc(n.system.Roles, awaitsIt))
}

// portNumbers returns the ports on which the process is meant to listen.
func (n *Node) portNumbers() (all []string) {
	for _, address := range n.addresses() {
		if _, port, err := net.SplitHostPort(address); err == nil {
			all = append(all, port)
		}
	}
	return all
}
