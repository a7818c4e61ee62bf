package machine

import (
	"errors"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
)

// Host implements [host.Host] with a machine, which boots at its first use and after a power loss. Programs and files are the local ones.
type Host struct {
	*local.Host
	NoProcessIDs bool // see [Config]; set it before the first boot

	name    string
	network func() *os.File

	mu       sync.Mutex // guards the fields below
	machine  *Machine   // nil while it is off
	restarts []Clock    // at the next boot
}

// NewHost returns a host that has a host name and an address of its own, and the system's usual ports. "network" is called at each boot, and returns the
// network namespace that has this address. The caller must be a site.
func NewHost(c local.Config, name string, address netip.Addr, network func() *os.File) (*Host, error) {
	c.Place.Host, c.Place.Listen = address.String(), map[string]string{}
	for name, number := range c.System.MachinePorts() {
		c.Place.Listen[name] = netip.AddrPortFrom(address, uint16(number)).String()
	}
	base, err := local.New(c)
	return &Host{Host: base, name: name, network: network}, err
}

// Start implements [host.Host].
func (h *Host) Start(c host.Command) (host.Process, error) {
	m, err := h.Boot()
	if err != nil {
		return nil, err
	}
	return h.StartIn(m, c)
}

// Boot returns the machine, and starts it if it is off. It must not be called at the same time as PowerOff.
func (h *Host) Boot() (_ *Machine, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.machine == nil {
		c := Config{Name: h.name, Needs: h.needs(), Mentioned: h.mentioned(), Restarts: h.restarts, NoProcessIDs: h.NoProcessIDs}
		h.machine, err = Start(c, h.network())
	}
	return h.machine, err
}

// Enter calls start so that the processes which it starts run on the machine or, while that is off, in the site. The caller must wait for them.
func (h *Host) Enter(start func() error) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.machine == nil {
		return start()
	}
	return h.machine.Do(start)
}

// needs returns the value for [Config.Needs].
func (h *Host) needs() []string {
	needs := slices.Concat([]string{h.Place().Dir, h.Bin, h.System.Here("${here}"), h.System.TestsFolder(), ".", os.TempDir()}, h.Folders(), filepath.SplitList(os.Getenv("PATH")))
	for _, name := range h.System.Programs() {
		if path, err := h.Find(name); err == nil { // the start of the program reports the error
			needs = append(needs, path)
		}
	}
	return needs
}

var inMemory = regexp.MustCompile(`/(run|dev/shm)/[\w./+@-]+`)

// mentioned returns the value for [Config.Mentioned].
func (h *Host) mentioned() []string {
	text, _ := h.System.Marshal() // the run folder has stored it already, or reported the error
	paths := inMemory.FindAllString(string(text), -1)
	for _, path := range paths {
		paths = append(paths, filepath.Dir(path)) // the file may not exist yet
	}
	return paths
}

func (h *Host) OwnNetwork() func(func() error) error {
	return func(f func() error) error {
		h.mu.Lock()
		defer h.mu.Unlock()
		if h.machine == nil {
			return errors.New("the machine is off")
		}
		return h.machine.InNetwork(f)
	}
}

func (h *Host) PowerOff(keepMonotonic bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.restarts = []Clock{Uptime}; !keepMonotonic {
		h.restarts = append(h.restarts, Monotonic)
	}
	h.discardLocked()
}

// Discard ends the machine like PowerOff, but the clocks of the next one go on.
func (h *Host) Discard() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.discardLocked()
}

func (h *Host) discardLocked() {
	if h.machine != nil {
		h.machine.Close()
		h.machine = nil
	}
}

func (h *Host) Close() error {
	h.PowerOff(false)
	return h.Host.Close()
}
