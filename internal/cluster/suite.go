package cluster

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/network"
	"whitewater/internal/network/dns"
	"whitewater/internal/network/lan"
	"whitewater/internal/system"
)

// makeSuiteHost makes the container of the service that is the suite, if there is one. It uses the network stack of the clients, so its
// requests are theirs. It must exist before a node starts, because they may share volumes.
func (s *starter) makeSuiteHost() error {
	name := s.opts.System.Tests.SuiteService
	if name == "" {
		return nil
	}
	sys := system.WithSuiteNode(s.opts.System)
	i := sys.Nodes - 1
	img, err := imageOf(sys.Of(i))
	if err != nil {
		return &SettingsError{err}
	}
	run := filepath.Dir(s.roster.nodes[0].place.Dir)
	place := system.Place{Name: name, Dir: filepath.Join(run, name), Shielded: sys.Compose}
	s.suite, err = container.NewHost(container.Config{
		Config: local.Config{Programs: local.Programs{System: sys.Of(i), Bin: s.opts.Bin}, Launcher: s.launcher, Logger: s.opts.Logger, Place: place},
		Image:  img, Path: sys.PathVariable(i), Shared: filepath.Join(run, network.Clients), Storage: &s.storage, Job: true, Keeper: s.keeperFor(i, place),
		Name: hostName(sys, i), Address: lan.Address(i), Network: func() *os.File { return s.network.lan.Namespace(network.Clients) },
	})
	if err != nil {
		return &SettingsError{fmt.Errorf("%s: %w", name, err)}
	}
	return nil
}

// renewSuiteHost gives the suite a new container.
func (s *starter) renewSuiteHost() error {
	if err := s.suite.Renew(); err != nil {
		return fmt.Errorf("make a new container: %w", err)
	}
	sys := system.WithSuiteNode(s.opts.System)
	i := sys.Nodes - 1
	return s.suite.SetNames(dockersNames+fmt.Sprintln(lan.Address(i), hostName(sys, i)), resolverSettings())
}

func (s *starter) closeSuiteHost() error {
	if s.suite == nil {
		return nil
	}
	return s.suite.Close()
}

// PrepareSuiteService returns the service that is the suite; nil if there is none. "clients" is the result of [Cluster.NewClientHost].
func PrepareSuiteService(c *Cluster, clients host.Host) (*host.Job, error) {
	h := c.starter.suite
	if h == nil {
		return nil, nil
	}
	spec := system.SuiteNode(c.opts.System, c.SeenByClients(), h.Place())
	written, fillErr := h.WrittenFolders()
	program, findErr := h.Find(spec.Program)
	err := errors.Join(fillErr, findErr)
	if err == nil && len(h.System.Sysctls) > 0 {
		err = c.network.lan.Configure(network.Clients, h.System.Sysctls)
	}
	if err != nil {
		return nil, &SettingsError{fmt.Errorf("the suite %s: %w", h.Place().Name, err)}
	}
	dir, env := h.Defaults()
	s := &host.Job{Host: h, Words: append([]string{program}, spec.Args...), Env: slices.Concat(env, spec.Env), Dir: h.File(dir), Written: written}
	s.Renew = c.starter.renewSuiteHost
	if skipping, ok := clients.(*skippingHost); ok {
		s.Host = &skippingHost{Host: h, tracer: skipping.tracer}
	}
	return s, nil
}

// namesOfSuite returns the names under which nodes reach the service that is the suite; none without one.
func namesOfSuite(s *system.System) []string {
	if s.Tests.SuiteService == "" {
		return nil
	}
	return slices.Concat(namesByNetwork(system.WithSuiteNode(s), s.Nodes)...)
}

// recordsForSuite returns the nodes as the suite finds them. A service that is down keeps its names: the harness can excuse a failed test
// only if it has seen the call.
func (z *zone) recordsForSuite() (all []dns.Record) {
	for i, n := range z.roster.nodes {
		standsIn := func(other *Node) bool { return other.role.Name == n.role.Name && z.lives(other) }
		if !z.lives(n) && slices.ContainsFunc(z.roster.nodes, standsIn) {
			continue
		}
		if names := slices.Concat(z.names[i]...); len(names) > 0 {
			all = append(all, dns.Record{Machine: n.ID, Address: netip.MustParseAddr(n.place.Host), Names: names})
		}
	}
	return all
}
