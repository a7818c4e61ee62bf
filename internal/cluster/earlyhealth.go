package cluster

import (
	"context"
	"slices"
	"time"

	"whitewater/internal/system"
)

// longestInstall is how long a script's private server is taken for a temporary one. Under the instruments of a node, or on a busy host,
// it can outlive the first health check that Docker would make.
const longestInstall = 30 * time.Second

// earlyHealth decides whether a health check counts that has passed earlier than Docker would have made it. The entrypoints of databases
// first run a temporary server for local clients, which passes the usual checks.
type earlyHealth struct {
	node    *Node
	applies bool
	awaited bool // a service starts as soon as this one is healthy
	began   time.Time
	due     time.Duration // the age at which Docker would see that the checks pass; 0: the last one has failed
}

func (s *starter) newEarlyHealth(n *Node) *earlyHealth {
	return &earlyHealth{
		node: n, began: n.started,
		applies: (n.installs || !n.served) && !n.isSide() && n.spec.Ready.Run != nil && n.system.NextHealthcheck(0) > 0,
		awaited: slices.ContainsFunc(s.opts.System.Roles, func(r system.Role) bool { return r.DependsOn[n.role.Name] == system.Healthy }),
	}
}

// counts reports whether a check counts if it begins now, and passes.
func (e *earlyHealth) counts(ctx context.Context) bool {
	if deadline, limited := ctx.Deadline(); !e.applies || limited && time.Until(deadline) < 2*time.Second {
		return true
	}
	a, age := activityOf(e.node.process), time.Since(e.began)
	public, scripted := a.listensPublicly(), a.hasShell()
	switch installing := e.node.installs && scripted && !public; {
	case installing && len(e.node.system.Ports) > 0 && age < longestInstall:
		return false
	case public && !scripted, !installing && !e.awaited:
		return true
	}
	return e.due != 0 && age >= e.due
}

// note takes the result of a check.
func (e *earlyHealth) note(passed bool) {
	if !passed {
		e.due = 0
	} else if e.due == 0 {
		e.due = e.node.system.NextHealthcheck(time.Since(e.began))
	}
}
