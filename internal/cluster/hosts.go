package cluster

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/container"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/network"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
)

// Names returns the names of the nodes of a cluster of this size, unless they are Maelstrom's.
func Names(nodes int) []string { return system.NodeNames(&system.System{}, nodes) }

// HostNames returns the names that lead to the machine of each node, for [machine.Settle].
func HostNames(s *system.System, nodes int) (all [][]string) {
	for i := range nodes {
		all = append(all, s.HostNames(i))
	}
	return all
}

// newHost chooses where the i-th node runs.
func (s *starter) newHost(i int, id, dir string) (host.Owned, error) {
	c := local.Config{
		Programs: local.Programs{System: s.opts.System.Of(i), Bin: s.opts.Bin}, Launcher: s.launcher, Logger: s.opts.Logger,
		Place: system.Place{Name: id, Dir: dir, Listen: map[string]string{}, Shielded: s.opts.System.Compose},
	}
	if c.System.HasImage() {
		return s.newContainer(i, c)
	}
	if s.opts.Machines {
		return machine.NewHost(c, hostName(s.opts.System, i), firstAddress(s.opts.System, i), func() *os.File { return s.network.lan.Namespace(id) })
	}
	for _, name := range c.System.Ports {
		if base := s.opts.Ports.first(name); base != 0 {
			c.Place.Listen[name] = listenAddress(base, i)
		}
	}
	return local.New(c)
}

// newContainer returns the host of a node that has an image.
func (s *starter) newContainer(i int, c local.Config) (host.Owned, error) {
	sys := s.opts.System
	img, err := imageOf(c.System)
	if err != nil {
		return nil, &SettingsError{err}
	}
	shared := ""
	if slices.Contains(sys.Tests.Services, sys.Roles.Of(i).Name) {
		shared = filepath.Join(filepath.Dir(c.Place.Dir), network.Clients) // the folder of the test commands
	}
	h, err := container.NewHost(container.Config{
		Config: c, Image: img, Path: sys.PathVariable(i), Shared: shared, Storage: &s.storage, Job: sys.Roles.Of(i).Once,
		Keeper: s.keeperFor(i, c.Place),
		Name:   hostName(sys, i), Address: firstAddress(sys, i), Network: func() *os.File { return s.network.lan.Namespace(c.Place.Name) },
	})
	if err != nil {
		return nil, &SettingsError{fmt.Errorf("%s: %w", c.Place.Name, err)}
	}
	return h, nil
}

// keeperFor returns [container.Config.Keeper] for the i-th node, which has this place.
func (s *starter) keeperFor(i int, own system.Place) func(system.Volume) (system.Place, system.Volume) {
	sys := system.WithSuiteNode(s.opts.System)
	size := s.opts.Nodes + s.opts.Spares
	if sys.Tests.SuiteService != "" {
		size = sys.Nodes
	}
	return func(v system.Volume) (system.Place, system.Volume) {
		keeper, kept := sys.Home(v, i, size)
		dir := filepath.Join(filepath.Dir(own.Dir), system.NodeNames(sys, size)[keeper])
		return system.Place{Dir: dir, Shielded: own.Shielded}, kept
	}
}

// imageOf returns the image of the system of one node.
func imageOf(own *system.System) (image.Image, error) {
	if own.Pinned == nil {
		return image.Image{}, fmt.Errorf("the image %s has not been fetched: run the system with the command harness, or with package harnesstest", own.ImageName())
	}
	return image.Find(own.Pinned.ID)
}

// Host returns where a node runs. For a name that no node has, it returns the host of the first.
func (r *roster) Host(id string) host.Host { return r.nodes[max(0, slices.Index(r.Nodes(), id))].host }

// Programs returns the programs that the hosts of a system's nodes have. "bin" is Options.Bin.
func Programs(s *system.System, bin string) host.Programs { return local.Programs{System: s, Bin: bin} }

// Program returns the path of one of a system's programs. A name without a slash is looked up in the folder given by "bin", then in the
// system's path, then in PATH. The error says how to install the program.
func Program(s *system.System, name, bin string) (string, error) { return Programs(s, bin).Find(name) }

// Installed returns an error that says how to install the programs of a system, if one is missing.
func Installed(s *system.System, bin string) error {
	for _, name := range s.Programs() {
		if _, err := Program(s, name, bin); err != nil {
			return err
		}
	}
	if len(s.Client.Command) == 0 {
		return nil
	}
	_, err := Program(&system.System{Install: s.Install}, s.Here(s.Client.Command[0]), "") // a client runs on no node's host
	return err
}

// shutDown turns off the hosts of nodes that have lost power, so that their kernels forget all that they remembered.
func (w *wiring) shutDown(nodes []*Node) error {
	errs := make([]error, len(nodes))
	var all sync.WaitGroup
	for i, n := range nodes {
		all.Go(func() {
			n.owner.starts.Lock() // a guest must not boot the machine again
			defer n.owner.starts.Unlock()
			n.coldStart = true
			n.host.PowerOff(datesEvents(n.spec))
			if w.lan != nil {
				n.proofs.rebooted = true
				errs[i] = w.lan.Reboot(n.ID)
			}
		})
	}
	all.Wait()
	return errors.Join(errs...)
}
