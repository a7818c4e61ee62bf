package cluster

import (
	"context"
	"net/netip"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/driver/builtin"
	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/system"
)

type (
	Bypass         = cluster.Bypass
	Cluster        = cluster.Cluster
	Configuration  = cluster.Configuration
	Crashed        = cluster.Crashed
	CrashedError   = cluster.CrashedError
	DisturbedError = cluster.DisturbedError
	Election       = cluster.Election
	Endpoint       = cluster.Endpoint
	Exit           = cluster.Exit
	Failpoints     = cluster.Failpoints
	FirstCrash     = cluster.FirstCrash
	FirstRequests  = cluster.FirstRequests
	Link           = cluster.Link
	LinkSpec       = cluster.LinkSpec
	NewAddress     = cluster.NewAddress
	Node           = cluster.Node
	NotReadyError  = cluster.NotReadyError
	Options        = cluster.Options
	Part           = cluster.Part
	Parts          = cluster.Parts
	Ports          = cluster.Ports
	Proxy          = cluster.Proxy
	Seen           = cluster.Seen
	SettingsError  = cluster.SettingsError
	Snapshot       = cluster.Snapshot
	State          = cluster.State
	Switch         = cluster.Switch
	View           = cluster.View
)

const (
	Absent           = cluster.Absent
	Down             = cluster.Down
	DuringFirstStart = cluster.DuringFirstStart
	DuringRestart    = cluster.DuringRestart
	Paused           = cluster.Paused
	Running          = cluster.Running
)

var (
	ErrSetup       = cluster.ErrSetup
	ErrUncleanStop = cluster.ErrUncleanStop
	ErrUnknownNode = cluster.ErrUnknownNode
)

func Addresses(s *system.System) (all []netip.Addr) { return cluster.Addresses(s) }

func Bypasses(c *Cluster, since time.Time) ([]Bypass, error) { return cluster.Bypasses(c, since) }

func ClockError(s *system.System) error { return cluster.ClockError(s) }

func HostNames(s *system.System, nodes int) (all [][]string) { return cluster.HostNames(s, nodes) }

func Installed(s *system.System, bin string) error { return cluster.Installed(s, bin) }

func Names(nodes int) []string { return cluster.Names(nodes) }

func NewSettingsError(err error) *SettingsError { return cluster.NewSettingsError(err) }

func OwnClocksError() error { return cluster.OwnClocksError() }

func Preview(own *system.System) (container.Preview, error) { return cluster.Preview(own) }

func Program(s *system.System, name, bin string) (string, error) {
	return cluster.Program(s, name, bin)
}

func Programs(s *system.System, bin string) host.Programs { return cluster.Programs(s, bin) }

func RefusedCalls(dir string) (calls []string) { return cluster.RefusedCalls(dir) }

func SkipError(s *system.System) error { return cluster.SkipError(s) }

func Start(ctx context.Context, opts Options) (*Cluster, error) {
	cluster.AskWith(&opts, builtin.AskerOf)
	return cluster.Start(ctx, opts)
}

func Visits(c *Cluster) func(ids []string) (host.Visitable, error) { return cluster.Visits(c) }
