package local

import (
	"cmp"
	"errors"
	"log/slog"
	"maps"
	"os"
	"sync/atomic"
	"syscall"

	"whitewater/internal/cluster/host"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/instrument/tracer"
	"whitewater/internal/system"
)

// Config describes the host of a node.
type Config struct {
	Programs
	Launcher *Launcher
	Place    system.Place // its Dir must be absolute; a port of the system that it lacks gets a free number on loopback
	Logger   *slog.Logger
	Adjust   func(*syscall.SysProcAttr) // changes how each process starts; may be nil
	Flat     bool                       // every orphan in its [Namespaces] becomes a child of their Init
}

// Host implements [host.Host].
type Host struct {
	Programs
	config Config
	ports  map[string]*reservation       // those that the host has chosen, by name
	clock  atomic.Pointer[tracer.Tracer] // see ShareClock
}

// New returns a host. It creates no file.
func New(c Config) (*Host, error) {
	h := &Host{Programs: c.Programs, config: c, ports: map[string]*reservation{}}
	listen := map[string]string{}
	maps.Copy(listen, c.Place.Listen)
	h.config.Place.Listen = listen
	for _, name := range c.System.Ports {
		if listen[name] != "" {
			continue
		}
		port, err := reservePort()
		if err != nil {
			return nil, errors.Join(err, h.Close())
		}
		h.ports[name], listen[name] = port, port.address()
	}
	return h, nil
}

func (h *Host) Place() system.Place                  { return h.config.Place }
func (h *Host) Files() host.Folder                   { return host.Folder(h.config.Place.Dir) }
func (h *Host) OwnNetwork() func(func() error) error { return nil }

// PowerOff does nothing: the kernel is that of the harness.
func (h *Host) PowerOff(bool) {}

// Namespaces are those in which a process can start.
type Namespaces interface {
	// Do calls start so that the processes which it starts run there. They end with the namespaces.
	Do(start func() error) error
	// Init returns the id of the process that becomes the parent of orphans.
	Init() int
}

func (h *Host) Start(c host.Command) (host.Process, error) { return h.StartIn(nil, c) }

// StartIn is Start in other namespaces than those of the harness.
func (h *Host) StartIn(in Namespaces, c host.Command) (host.Process, error) {
	return h.StartSession(in, nil, c)
}

// Session makes a process the leader of a new session.
type Session struct {
	// Master and Slave are a terminal; nil: none. Slave becomes the input, and what Master reads goes to the log of standard output. The
	// caller closes Slave after the start, and Master too if that has failed.
	Master, Slave *os.File
}

// StartSession is StartIn with a session, unless that is nil.
func (h *Host) StartSession(in Namespaces, session *Session, c host.Command) (host.Process, error) {
	c.Dir, c.Env = cmp.Or(c.Dir, h.config.Place.Dir), append(h.pathVariable(), c.Env...)
	s := setting{logs: h.Files(), in: in, session: session, ordinary: h.System.OrdinaryUser, adjust: h.config.Adjust, flat: h.config.Flat}
	var err error
	if s.ports, err = h.lend(c.Ports); err != nil {
		return nil, err
	}
	p, err := h.config.Launcher.startProcess(c, s)
	if err != nil {
		s.ports.takeBack()
		return nil, err
	}
	return p, nil
}

func (h *Host) Disk() (*disk.Disk, error) {
	if err := h.Files().Make("."); err != nil {
		return nil, err
	}
	return disk.New(h.config.Place.DataDir())
}

func (h *Host) Close() error {
	var errs []error
	for _, port := range h.ports {
		errs = append(errs, port.close())
	}
	return errors.Join(errs...)
}
