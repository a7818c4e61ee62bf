package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

const (
	initName = "init" // of its logs, and of its processes at the proxy
	// initMark is a file in the node's folder. It lets a cluster that is started on old folders keep its data.
	initMark   = "init.done"
	retryPause = 200 * time.Millisecond // between two attempts of an init command or a call of the setup
)

// inOrder returns the groups in which nodes start. Nodes that have never run start role by role, because one may copy its data from another.
// Otherwise all start at once, because a node may not be ready without the others.
func (s *starter) inOrder(nodes []*Node) [][]*Node {
	if !slices.ContainsFunc(nodes, func(n *Node) bool { return n.process == nil }) {
		return [][]*Node{nodes}
	}
	var groups [][]*Node
	for _, role := range append(s.opts.System.Roles.Names(), "") {
		if group := slices.DeleteFunc(slices.Clone(nodes), func(n *Node) bool { return n.spec.Role != role }); len(group) > 0 {
			groups = append(groups, group)
		}
	}
	return groups
}

// initialize runs the init commands of a node and writes its files_once, unless that has been done.
func (s *starter) initialize(ctx context.Context, n *Node) error {
	spec := s.spec(n)
	if len(spec.Init)+len(spec.FilesOnce) == 0 || n.host.Files().Has(initMark) && n.host.Files().Has(n.DataDir()) {
		return nil
	}
	// Programs such as initdb demand a data directory that is empty and private.
	maps.DeleteFunc(spec.Files, func(name, _ string) bool { return strings.HasPrefix(filepath.Join(n.Dir, name), n.DataDir()+"/") })
	if err := errors.Join(n.writeFiles(spec.Files), n.host.Files().Protect(n.DataDir())); err != nil {
		return err
	}
	for _, step := range spec.Init {
		if err := s.runInit(ctx, n, step, spec); err != nil {
			return err
		}
	}
	if err := errors.Join(n.writeFiles(spec.FilesOnce), n.writeFiles(map[string]string{initMark: ""})); err != nil || n.disk == nil {
		return err
	}
	return n.disk.Forget() // like an installation, all of this has long been synced
}

// runInit runs one command until it succeeds, or may not be repeated.
func (s *starter) runInit(ctx context.Context, n *Node, step system.Init, spec system.Node) error {
	within := 2 * s.within(spec.Ready)
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	program, err := n.program(step.Run[0])
	if err != nil {
		return err
	}
	what, logs := fmt.Sprintf("init of %s: %s", n.ID, step.Run[0]), filepath.Join(n.Dir, initName+".*.log")
	for last := ""; ; {
		p, err := n.start(host.Command{Name: what, Logs: initName + ".", Program: program, Args: step.Run[1:], Env: spec.Env})
		if err != nil {
			return err
		}
		_ = s.register(ctx, n.ID, initName, p) // fails for a command that has already ended; one that cannot call others says so itself
		select {
		case <-p.Exited():
		case <-ctx.Done():
			if err := p.Kill(); err != nil {
				return err
			}
			return fmt.Errorf("%s has not succeeded in %v: %s; its output is in %s", what, within, strings.TrimSpace(last+" "+p.End().Last), logs)
		}
		end := p.End()
		if last = end.Text; end.Code == 0 {
			return nil
		}
		if !step.Repeat {
			err := fmt.Errorf("%s ended with %s; its output is in %s", what, last, logs)
			if !n.served && !n.joins {
				return &SettingsError{err}
			}
			return err
		}
		if sleep.For(ctx, retryPause) != nil {
			return fmt.Errorf("%s has not succeeded in %v: %s; its output is in %s", what, within, last, logs)
		}
	}
}
