package cluster

import (
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/system"
)

// Deprecated: Use [disk.Loss].
type Cut = disk.Loss

// Command is a program to start.
type Command = host.Command

// Process is a child process. Its output is appended to stdout.log and stderr.log in its folder.
type Process = local.Process

// Launcher starts child processes that the kernel kills when the harness ends.
type Launcher = local.Launcher

// NewLauncher returns a Launcher whose goroutine runs until Close.
func NewLauncher() *Launcher { return local.NewLauncher() }

// StartProcess starts a program.
func StartProcess(l *Launcher, c Command) (*Process, error) { return local.StartProcess(l, c) }

// Deprecated: Use [Program].
func LookUp(name, bin string) (string, error) { return Program(&system.System{}, name, bin) }

// Deprecated: Use [Cluster.SeenBy].
func SeenBy(c *Cluster, id string) Seen { return c.SeenBy(id) }

// Deprecated: Use [Cluster.DataDir].
func DataDir(c *Cluster, id string) (string, error) { return c.DataDir(id) }

// Deprecated: Use [Cluster.Damage].
func Damage(c *Cluster, id string, harm func(dir string) (file string, err error)) error {
	return c.Damage(id, harm)
}

// Deprecated: Use [Cluster.Failpoints].
func FailpointsOf(c *Cluster) Failpoints { return c.Failpoints() }
