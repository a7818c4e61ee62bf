package container

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
)

// Config describes the host of a node. Its System is that of the node, and its path names folders of the container.
type Config struct {
	local.Config
	Image image.Image
	Path  string // the variable PATH that the node is given; "": the image's
	// Keeper returns the node whose data directory holds a volume, and the volume as that node mounts it. With nil, none is shared.
	Keeper  func(system.Volume) (system.Place, system.Volume)
	Storage *Storage // hosts that share volumes must have the same
	Job     bool     // the node runs only once
	Shared  string   // a folder beside the node's that has the same path inside; "": none

	// These are the arguments of [machine.NewHost].
	Name    string
	Address netip.Addr
	Network func() *os.File
}

// Host implements [host.Host] with an image on a machine. The node's folder has the same path inside.
type Host struct {
	*machine.Host
	name     string
	image    image.Image
	site     mounts
	root     mount
	volumes  []volume
	storage  *Storage
	job      bool
	limits   []system.Ulimit
	user     account
	oneID    bool
	dir      string   // where commands start
	defaults []string // variables
	path     string

	life    atomic.Pointer[life]      // the latest; nil: the commands have the process ids of the machine
	watched atomic.Pointer[disk.Disk] // that of the latest main process, if it must see guests too

	mu  sync.Mutex // guards env, and the first contents of the volumes
	env []string   // what the main process was last given, without the variables of assertions
}

// NewHost mounts an image. The caller must be a site.
func NewHost(c Config) (_ *Host, err error) {
	h := &Host{name: c.Name, image: c.Image, storage: cmp.Or(c.Storage, new(Storage)), job: c.Job, limits: c.System.Limits(), oneID: ids.Missing() != nil}
	plain := *c.System
	plain.OrdinaryUser, plain.Path = false, nil
	base := c.Config
	base.System, base.Adjust = &plain, h.adjust
	if h.Host, err = machine.NewHost(base, c.Name, c.Address, c.Network); err != nil {
		return nil, err
	}
	for _, text := range lowered(h.limits) {
		c.Logger.Warn("a limit is lower than the file says", "node", c.Place.Name, "limit", text)
	}
	h.NoProcessIDs = c.System.HasOwnProcessIDs()
	if err := h.prepare(c); err != nil {
		return nil, errors.Join(fmt.Errorf("the image %s: %w", c.System.ImageName(), err), h.Close())
	}
	return h, nil
}

// rootOverlay is the name of the overlay of the image.
const rootOverlay = "root"

// prepare makes what lasts as long as the host.
func (h *Host) prepare(c Config) (err error) {
	if err := errors.Join(h.Files().Make("."), h.site.open(path.Join(h.Place().ImageDir(), system.Shield))); err != nil {
		return err
	}
	h.root = mount{Target: "/", ReadOnly: c.System.ReadOnly}
	if h.root.Source, err = h.site.overlay(rootOverlay, h.image.Root); err != nil {
		return err
	}
	if err := makeKernelFolders(h.root.Source); err != nil {
		return err
	}
	v := view{h.root}
	if h.user, err = findAccount(cmp.Or(c.System.User, h.image.Config.User), table(v.file("/etc/passwd")), table(v.file("/etc/group"))); err != nil {
		return err
	}
	if err := h.user.join(c.System.GroupAdd, table(v.file("/etc/group"))); err != nil {
		return err
	}
	if err := h.SetNames("", ""); err != nil {
		return err
	}
	err = errors.Join(h.give(h.Place().Dir, h.user.User, h.user.Group), h.planVolumes(c), h.addOwnFiles())
	h.dir = path.Join("/", cmp.Or(c.System.WorkingDir, h.image.Config.WorkingDir))
	h.setVariables(c)
	return err
}

// addOwnFiles adds what a new container has beyond its image.
func (h *Host) addOwnFiles() error {
	v := view{h.root}
	errs := []error{v.replace("/etc/hostname", []byte(h.name+"\n")), v.open(h.Place().Dir)}
	if _, err := os.Lstat(v.file("/tmp")); err != nil { // the way to the node's folder would otherwise make one that only root can write to
		errs = append(errs, makeFolders(v.file("/tmp")), os.Chmod(v.file("/tmp"), 0o777|os.ModeSticky))
	}
	if h.System.Compose { // scripts look for it
		errs = append(errs, v.replace("/.dockerenv", nil))
	}
	return errors.Join(errs...)
}

// makeKernelFolders replaces what an image has where the kernel's files will be, unless that is a folder.
func makeKernelFolders(root string) error {
	var errs []error
	for _, name := range []string{"/proc", "/sys", "/dev", "/dev/shm"} {
		if info, err := os.Lstat(root + name); errors.Join(errs...) == nil && (err != nil || !info.IsDir()) {
			errs = append(errs, os.RemoveAll(root+name), makeFolders(root+name))
		}
	}
	return errors.Join(errs...)
}

// setVariables sets what Docker sets, then the image's variables, and then the folders of the system's path.
func (h *Host) setVariables(c Config) {
	h.path = strings.Join(append(h.folders(c.System), cmp.Or(c.Path, pathOf(h.image))), ":")
	h.defaults = slices.Concat([]string{"HOSTNAME=" + c.Name, "HOME=" + h.user.home}, h.image.Config.Env, []string{"PATH=" + h.path})
	if c.System.TTY {
		h.defaults = slices.Insert(h.defaults, 0, "TERM=xterm")
	}
}

// Defaults returns the working folder and the variables of a command that has none of its own.
func (h *Host) Defaults() (dir string, env []string) { return h.dir, h.defaults }

// adjust shows the only id as that of the container's user.
func (h *Host) adjust(attr *syscall.SysProcAttr) {
	if h.disguises(h.user) {
		disguise(attr, h.user)
	}
}

// disguises reports whether the processes of an account need a user namespace of their own.
func (h *Host) disguises(a account) bool { return h.oneID && (a.User != 0 || a.Group != 0) }

// mountAll returns the view with the volumes that exist, and makes their mount points. The caller holds mu.
func (h *Host) mountAll() (v view, err error) {
	v = view{h.root}
	for _, one := range h.volumes {
		if _, err := os.Lstat(one.Source); err != nil { // the node has never started, or was wiped
			continue
		}
		if one.isOfHarness {
			if err := h.makeWay(v.file(path.Dir(one.Target))); err != nil {
				return nil, fmt.Errorf("make the way to %s: %w", one.Target, err)
			}
		}
		if v, err = v.with(one.mount); err != nil {
			return nil, fmt.Errorf("the volume %s: %w", one.Target, err)
		}
	}
	return v, nil
}

// variables returns the environment with which this executable becomes a program of the container. It completes the entry with what
// is the same for all commands. The caller holds mu.
func (h *Host) variables(e entry, own []string) ([]string, error) {
	v, err := h.mountAll()
	if err != nil {
		return nil, err
	}
	e.View, e.OneID, e.Dir, e.Limits, e.Terminals = v, h.oneID, cmp.Or(e.Dir, h.dir), h.limits, h.site.terminals
	if h.disguises(e.Account) {
		e.Processes = h.site.processes()
	}
	if err := makeFolders(v.file(e.Dir)); err != nil {
		return nil, fmt.Errorf("make the working folder: %w", err)
	}
	text, err := json.Marshal(e)
	all := []string{entryVariable + "=" + string(text)}
	for _, variable := range slices.Concat(h.defaults, own) { // package exec keeps the last of each name
		all = append(all, variablePrefix+variable)
	}
	return all, err
}

// Start starts a command as the container's user. The entrypoint is the caller's matter.
func (h *Host) Start(c host.Command) (_ host.Process, err error) {
	if c.Env, err = h.beforeStart(c); err != nil {
		return nil, fmt.Errorf("start %s: %w", c.Name, err)
	}
	c.Program, c.Args, c.Dir = reexec.Self, append([]string{enterWord, c.Program}, c.Args...), "/"
	if c.Ready == nil { // with it, both outputs are pipes; a script that writes to /dev/stderr would empty a file
		c.Ready = local.IsReadyLine
	}
	m, err := h.Boot()
	if err != nil {
		return nil, err
	}
	if !c.Main {
		return h.startBeside(m, c)
	}
	p, err := h.startMain(m, c)
	if err != nil {
		return nil, err
	}
	return &mainProcess{limitMemory(p, h.System.MemLimit), h.oneID, lowered(h.limits)}, nil
}

// assertions begins the names of the variables that say where one start of a program writes its assertions.
const assertions = "ANTITHESIS_"

// beforeStart fills the volumes, and returns the environment.
func (h *Host) beforeStart(c host.Command) ([]string, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if info, err := os.Stat(h.Place().DataDir()); err == nil && info.Sys().(*syscall.Stat_t).Uid == 0 { // the harness has made it
		if err := h.give(h.Place().DataDir(), h.user.User, h.user.Group); err != nil {
			return nil, err
		}
	}
	for _, v := range h.volumes {
		if err := h.fill(v, c.Main); err != nil {
			return nil, fmt.Errorf("fill the volume %s: %w", v.Target, err)
		}
	}
	for _, variable := range c.Env { // any user of the container may write assertions
		if dir, ok := strings.CutPrefix(variable, assertions+"OUTPUT_DIR="); ok && strings.HasPrefix(path.Clean(dir), path.Dir(h.Place().Dir)+"/") {
			if err := os.Chmod(dir, 0o777); err != nil {
				return nil, err
			}
		}
	}
	if c.Main {
		h.env = slices.DeleteFunc(slices.Clone(c.Env), func(variable string) bool {
			return strings.HasPrefix(variable, assertions)
		})
	}
	keys := h.System.Container
	if c.Main && keys.MemLimit > 0 {
		c.Env = append(slices.Clip(c.Env), announceLimit(slices.Concat(h.defaults, c.Env), keys.MemLimit))
	}
	return h.variables(entry{Account: h.user, Dir: c.Dir, OnTerminal: c.Main && keys.TTY, OpenInput: c.Main && keys.StdinOpen && !keys.TTY}, c.Env)
}

// Run runs a command as docker exec does: beside the main process if that runs, and with its variables.
func (h *Host) Run(ctx context.Context, words []string, stdout, stderr io.Writer) (host.Result, error) {
	cmd, err := h.guestCommand(ctx, h.user, "", nil, words)
	if err != nil {
		return host.Result{}, err
	}
	cmd.Stdout, cmd.Stderr = stdout, stderr
	return h.RunGuest(ctx, cmd, h.beside(cmd))
}

// guestCommand returns a command for [Host.beside]. "env" adds to the variables of the main process, and "dir" may be "".
func (h *Host) guestCommand(ctx context.Context, user account, dir string, env, words []string) (*exec.Cmd, error) {
	program, err := h.Find(words[0])
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, reexec.Self, slices.Concat([]string{enterWord, program}, words[1:])...)
	cmd.Dir, cmd.SysProcAttr = "/", &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	if h.disguises(user) {
		disguise(cmd.SysProcAttr, user)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	cmd.Env, err = h.variables(entry{Account: user, Dir: dir}, slices.Concat(h.env, env))
	return cmd, err
}

// Close implements [host.Host].
func (h *Host) Close() error {
	h.endLife()
	return errors.Join(h.Host.Close(), h.site.close())
}
