package cluster

import (
	"errors"
	"slices"
	"strings"

	"whitewater/internal/system"
)

// ChangeMembers notes that the system has added and removed members.
func (c *Cluster) ChangeMembers(added, removed []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, n := range c.nodes {
		n.member = slices.Contains(added, n.ID) || n.member && !slices.Contains(removed, n.ID)
		if slices.Contains(added, n.ID) {
			n.removals = 0
		}
	}
}

// AllowExit lets a node exit by itself, as some do when they are removed from the members. That also holds for its later processes, which
// may learn of the removal only then, until the node is added again.
func (c *Cluster) AllowExit(id string) error { return c.countRemoval(id, 1) }

// RevokeExit takes one call of [Cluster.AllowExit] back, because the system has refused that removal.
func (c *Cluster) RevokeExit(id string) error { return c.countRemoval(id, -1) }

func (r *roster) countRemoval(id string, change int) error {
	nodes, err := r.find([]string{id})
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	nodes[0].removals = max(0, nodes[0].removals+change)
	return nil
}

// Retire kills the process of a node if it has one, and makes the node absent.
func (c *Cluster) Retire(id string) error {
	nodes, err := c.find([]string{id})
	if err != nil {
		return err
	}
	if err := errors.Join(c.endPrevious(nodes[0]), c.endSides(nodes[0])); err != nil {
		return err
	}
	c.setState(nodes[0], Absent)
	return nil
}

// Resolve returns a call of an action with its placeholders replaced.
func (c *Cluster) Resolve(call system.Call, a system.Arguments) (system.Call, error) {
	named := slices.Concat([]string{a.On}, a.Added, a.Removed)
	if a.Target != "" {
		named = append(named, a.Target)
	}
	if _, err := c.find(named); err != nil {
		return call, err
	}
	call = c.opts.System.Call(c.starter.described(), call, a)
	if len(call.Run) == 0 {
		forceChange(c.opts.System, call)
		return call, nil
	}
	var err error
	call.Run[0], err = c.Host(a.On).Find(call.Run[0])
	return call, err
}

// forceChange lets a request change raftnode's members even if that stops the cluster, because a scenario may do so on purpose. A header
// of the system file takes precedence.
func forceChange(s *system.System, call system.Call) {
	const header = "Raft-Force"
	if s.Client.Driver != "raftnode" && s.Events.File == "" || !strings.Contains(call.Send, "/v1/members") {
		return
	}
	for name := range call.Headers {
		if strings.EqualFold(name, header) {
			return
		}
	}
	call.Headers[header] = "true"
}
