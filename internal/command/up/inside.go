package up

import (
	"context"
	"io"
	"slices"

	"whitewater/internal/base/secret"
	"whitewater/internal/base/shell"
	"whitewater/internal/cluster/attach"
	"whitewater/internal/command/logs"
)

// Target says which cluster and which replica a command is for.
type Target struct {
	Dir   string
	Index int // of the replica, from 1; 0: not given
}

// Exec runs a command in a service, by default in its first replica that runs. It returns what [attach.Address.Exec] does.
func (t Target) Exec(ctx context.Context, service string, c attach.Command, streams attach.Streams) (int, error) {
	state, err := runningState(t.Dir)
	if err != nil {
		return 0, err
	}
	r, err := readRoster(t.Dir)
	if err != nil {
		return 0, err
	}
	nodes, err := r.find(service, t.Index)
	if err != nil {
		return 0, err
	}
	return state.Socket.Exec(ctx, nodes, c, streams)
}

// Logs prints the output of services, by default of all. With follow, it goes on until the cluster or ctx ends.
func (t Target) Logs(ctx context.Context, services []string, follow bool, o logs.Options, out io.Writer) error {
	if t.Index != 0 && len(services) != 1 {
		return shell.Usage("--index chooses a replica of one service: name exactly one")
	}
	r, err := readRoster(t.Dir)
	if err != nil {
		return err
	}
	var named []string
	for _, service := range services {
		nodes, err := r.find(service, t.Index)
		if err != nil {
			return err
		}
		named = append(named, nodes...)
	}
	o.Folder, o.Nodes = r.Folder, r.where(func(m member) bool { return len(services) == 0 || slices.Contains(named, m.ID) })
	if state, err := runningState(t.Dir); err == nil {
		secrets, err := state.Socket.Secrets(ctx)
		if err != nil {
			return shell.Usage("%w", err)
		}
		o.Secrets = secret.New(secrets)
	}
	if follow {
		o.Follow = func() bool {
			_, err := runningState(t.Dir)
			return err == nil
		}
	}
	return logs.Print(ctx, o, out)
}
