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
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"

	"whitewater/internal/host"
	"whitewater/internal/host/ids"
	"whitewater/internal/host/local"
	"whitewater/internal/host/machine"
	"whitewater/internal/image"
	"whitewater/internal/reexec"
	"whitewater/pkg/harness/system"
)

// Config describes the host of a node. Its System is that of the node, and its path names folders of the container.
type Config struct {
	local.Config
	Image image.Image
	Path  string // the variable PATH that the node is given; "": the image's
	// Keeper returns the node whose data directory holds a volume, and the volume as that node mounts it. With nil, none is shared.
	Keeper  func(system.Volume) (system.Place, system.Volume)
	Filling *sync.Mutex // is held while a volume is filled; hosts that share volumes must have the same
	Hosts   string      // the text of /etc/hosts; "": that of the site
	Shared  string      // a folder beside the node's that has the same path inside; "": none

	// These are the arguments of [machine.NewHost].
	Name    string
	Address netip.Addr
	Network func() *os.File
}

// Host implements [host.Host] with an image on a machine. The node's folder has the same path inside.
type Host struct {
	*machine.Host
	image    image.Image
	site     mounts
	root     mount
	volumes  []volume
	filling  *sync.Mutex
	user     account
	oneID    bool
	dir      string   // where commands start
	defaults []string // variables
	path     string

	mu  sync.Mutex // guards env, and the first contents of the volumes
	env []string   // what the main process was last given, without the variables of assertions
}

// NewHost mounts an image. The caller must be a site.
func NewHost(c Config) (_ *Host, err error) {
	h := &Host{image: c.Image, filling: cmp.Or(c.Filling, new(sync.Mutex)), oneID: ids.Missing() != nil}
	plain := *c.System
	plain.OrdinaryUser, plain.Path = false, nil
	base := c.Config
	base.System, base.Adjust = &plain, h.adjust
	if h.Host, err = machine.NewHost(base, c.Name, c.Address, c.Network); err != nil {
		return nil, err
	}
	if err := h.prepare(c); err != nil {
		return nil, errors.Join(fmt.Errorf("the image %s: %w", c.System.ImageName(), err), h.Close())
	}
	return h, nil
}

// prepare makes what lasts as long as the host.
func (h *Host) prepare(c Config) (err error) {
	if err := errors.Join(h.Files().Make("."), h.site.open(h.Place().ImageDir())); err != nil {
		return err
	}
	h.root = mount{Target: "/", ReadOnly: c.System.ReadOnly}
	if h.root.Source, err = h.site.overlay("root", h.image.Root); err != nil {
		return err
	}
	v := view{h.root}
	if h.user, err = findAccount(cmp.Or(c.System.User, h.image.Config.User), table(v.file("/etc/passwd")), table(v.file("/etc/group"))); err != nil {
		return err
	}
	if err := h.user.join(c.System.GroupAdd, table(v.file("/etc/group"))); err != nil {
		return err
	}
	hosts, err := hostsFile(c)
	errs := []error{
		err, v.replace("/etc/hosts", hosts), v.replace("/etc/hostname", []byte(c.Name+"\n")), v.replace("/etc/resolv.conf", nil),
		v.open(h.Place().Dir), h.give(h.Place().Dir, h.user.User, h.user.Group), h.planVolumes(c),
	}
	if _, err := os.Lstat(v.file("/tmp")); err != nil { // the way to the node's folder would otherwise make one that only root can write to
		errs = append(errs, makeFolders(v.file("/tmp")), os.Chmod(v.file("/tmp"), 0o777|os.ModeSticky))
	}
	for _, name := range []string{"/proc", "/sys", "/dev"} {
		if info, err := os.Lstat(h.root.Source + name); err != nil || !info.IsDir() {
			errs = append(errs, os.RemoveAll(h.root.Source+name), makeFolders(h.root.Source+name))
		}
	}
	h.dir = path.Join("/", cmp.Or(c.System.WorkingDir, h.image.Config.WorkingDir))
	h.setVariables(c)
	return errors.Join(errs...)
}

// hostsFile returns the container's /etc/hosts.
func hostsFile(c Config) (text []byte, err error) {
	if text = []byte(c.Hosts); c.Hosts == "" {
		text, err = os.ReadFile("/etc/hosts")
	}
	var extra []byte
	for _, entry := range c.System.ExtraHosts {
		name, address, _ := strings.Cut(entry, "=")
		extra = fmt.Appendln(extra, address, name)
	}
	return append(extra, text...), err
}

// setVariables sets what Docker sets, then the image's variables, and then the folders of the system's path.
func (h *Host) setVariables(c Config) {
	h.path = strings.Join(append(h.folders(c.System), cmp.Or(c.Path, pathOf(h.image))), ":")
	h.defaults = slices.Concat([]string{"HOSTNAME=" + c.Name, "HOME=" + h.user.home}, h.image.Config.Env, []string{"PATH=" + h.path})
}

// adjust shows the only id as that of the container's user.
func (h *Host) adjust(attr *syscall.SysProcAttr) {
	if h.oneID && (h.user.User != 0 || h.user.Group != 0) {
		disguise(attr, h.user)
	}
}

// mountAll returns the view with the volumes that exist, and makes their mount points. The caller holds mu.
func (h *Host) mountAll() (v view, err error) {
	v = view{h.root}
	for _, one := range h.volumes {
		if _, err := os.Lstat(one.Source); err != nil { // the node has never started, or was wiped
			continue
		}
		if v, err = v.with(one.mount); err != nil {
			return nil, fmt.Errorf("the volume %s: %w", one.Target, err)
		}
	}
	return v, nil
}

// variables returns the environment with which this executable becomes a program of the container. The caller holds mu.
func (h *Host) variables(dir string, own []string) ([]string, error) {
	v, err := h.mountAll()
	if err != nil {
		return nil, err
	}
	e := entry{View: v, Account: h.user, OneID: h.oneID, Dir: cmp.Or(dir, h.dir)}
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
	p, err := h.Host.Start(c)
	if err != nil || !c.Main {
		return p, err
	}
	return mainProcess{p, h.oneID}, nil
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
	return h.variables(c.Dir, c.Env)
}

// Run runs a command as docker exec does: on the node's machine unless that is off, and with the variables of the main process.
func (h *Host) Run(ctx context.Context, words []string, stdout, stderr io.Writer) (host.Result, error) {
	program, err := h.Find(words[0])
	if err != nil {
		return host.Result{}, err
	}
	cmd := exec.CommandContext(ctx, reexec.Self, slices.Concat([]string{enterWord, program}, words[1:])...)
	h.mu.Lock()
	cmd.Env, err = h.variables("", h.env)
	h.mu.Unlock()
	if err != nil {
		return host.Result{}, err
	}
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.SysProcAttr = "/", stdout, stderr, &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	h.adjust(cmd.SysProcAttr)
	return h.RunGuest(ctx, cmd, h.Enter)
}

func (h *Host) Close() error { return errors.Join(h.Host.Close(), h.site.close()) }

// mainProcess is the process that Docker would give the id 1.
type mainProcess struct {
	host.Process
	oneID bool
}

// SignalGroup signals only the first process, which must stop the others.
func (p mainProcess) SignalGroup(sig syscall.Signal) error {
	if p.HasExited() {
		return nil
	}
	if err := syscall.Kill(p.Pid(), sig); !errors.Is(err, syscall.ESRCH) {
		return os.NewSyscallError("kill", err)
	}
	return nil
}

// Signal reads a signal as an image may name it: SIGINT, int, 2 or SIGRTMIN+3. It returns 0 for other texts.
func Signal(name string) syscall.Signal {
	const firstRealTime, last = 34, 64 // as the GNU C library counts
	name = strings.TrimPrefix(strings.ToUpper(name), "SIG")
	digits, first := name, 0
	if rest, ok := strings.CutPrefix(name, "RTMIN"); ok {
		digits, first = cmp.Or(rest, "0"), firstRealTime
	}
	if number, err := strconv.Atoi(digits); err == nil && number >= 0 && number <= last-first {
		return syscall.Signal(first + number)
	}
	return unix.SignalNum("SIG" + name)
}

// aboutIDs matches what programs say if they cannot change an owner or the user.
var aboutIDs = regexp.MustCompile(`(?i)chown|ownership|set(res|re|e)?[ug]id|[a-z]+groups|switching to|as root|"root"`)

// End adds the remedy if the process may have ended for lack of ids.
func (p mainProcess) End() host.End {
	end := p.Process.End()
	if p.oneID && end.Code > 0 && aboutIDs.MatchString(end.Last) {
		end.Text += " (you have no range of ids, so the node cannot change its user: name that user with the key user, or " + ids.Remedy + ")"
	}
	return end
}
