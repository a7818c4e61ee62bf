package container

import (
	"cmp"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"github.com/prometheus/procfs"

	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/cluster/host/machine"
)

// life is the process ids and the IPC objects of a container, from one start of its main process to the exit. It implements
// [local.Namespaces]. The first process that starts in it gets the id 1, and the kernel ends all others with that one.
type life struct {
	machine    *machine.Machine
	namespaces []*os.File   // none before the first process
	init       *initProcess // nil: the main process is process 1
	main       host.Process
}

// Do implements [local.Namespaces].
func (l *life) Do(start func() error) error {
	return l.machine.Do(func() error { return l.enter(start) })
}

// Init implements [local.Namespaces]. Without an init, orphans descend from the main process anyway.
func (l *life) Init() int {
	if l.init == nil {
		return 0
	}
	return l.init.cmd.Process.Pid
}

// awaitIfEnding waits for the exit of the main process, if that has begun. It reports whether it has.
func (l *life) awaitIfEnding() bool {
	const exiting = 4 // PF_EXITING
	for range 2 {     // an exec replaces the threads, so that one look can miss all
		threads, _ := procfs.AllThreads(l.main.Pid()) // none after the exit
		for _, thread := range threads {
			if e, err := thread.Stat(); err == nil && e.Flags&exiting == 0 {
				return l.main.HasExited()
			}
		}
	}
	<-l.main.Exited()
	return true
}

// end frees the namespaces. The main process must have ended.
func (l *life) end() {
	if l.init != nil {
		l.init.end()
	}
	for _, file := range l.namespaces {
		_ = file.Close() // nothing was written
	}
}

func (h *Host) endLife() {
	if l := h.life.Swap(nil); l != nil {
		l.end()
	}
}

// startMain starts the main process, in a new life if the container has process ids of its own.
func (h *Host) startMain(m *machine.Machine, c host.Command) (_ host.Process, err error) {
	if !h.System.Compose || slices.ContainsFunc(h.volumes, volume.isWritable) { // a system file can use ${data}
		h.watched.Store(c.Disk)
	}
	if !h.NoProcessIDs {
		return h.startSession(m, c)
	}
	h.endLife()
	l := &life{machine: m}
	if h.System.HasInitProcess() {
		l.init, err = h.startInit(l)
	}
	if err == nil {
		l.main, err = h.startSession(l, c)
	}
	if err != nil {
		l.end()
		return nil, err
	}
	if l.init != nil {
		l.init.watch(l.main.Pid())
	}
	h.life.Store(l)
	if h.oneID {
		if err := l.showProcesses(h.site.processes()); err != nil && !l.awaitIfEnding() {
			return nil, errors.Join(err, l.main.Kill())
		}
	}
	return l.main, nil
}

// showProcesses mounts the container's /proc at a folder of the machine, for disguised processes, which may not do that themselves.
func (l *life) showProcesses(dir string) error {
	var said strings.Builder
	cmd := &exec.Cmd{Path: reexec.Self, Args: []string{procName, dir}, Stderr: &said, SysProcAttr: &syscall.SysProcAttr{Setpgid: true}}
	err := l.Do(cmd.Start)
	if err == nil {
		err = cmd.Wait()
	}
	return wrap(cmp.Or(strings.TrimSpace(said.String()), "mount /proc"), err)
}

// startSession starts the main process, on a terminal if it wants one.
func (h *Host) startSession(in local.Namespaces, c host.Command) (p host.Process, err error) {
	var s local.Session
	if !h.System.TTY {
		return h.StartSession(in, &s, c)
	}
	if s.Master, s.Slave, err = h.OpenTerminal(); err != nil {
		return nil, err
	}
	defer s.Slave.Close()
	if p, err = h.StartSession(in, &s, c); err != nil {
		return nil, errors.Join(err, s.Master.Close())
	}
	return p, nil
}

// startBeside starts any other process.
func (h *Host) startBeside(m *machine.Machine, c host.Command) (host.Process, error) {
	if disk := h.watched.Load(); c.Guest && disk != nil {
		c.Disk = disk.Guest()
	}
	l := h.life.Load()
	if l == nil || l.main.HasExited() {
		return h.StartIn(m, c)
	}
	p, err := h.StartIn(l, c)
	if err != nil {
		return nil, l.explain(err)
	}
	return guestProcess{p, l}, nil
}

// beside returns a function that takes cmd.Start, and starts cmd on the node's disk, beside the main process if that runs.
func (h *Host) beside(cmd *exec.Cmd) func(start func() error) error {
	return func(start func() error) error {
		if disk := h.watched.Load(); disk != nil {
			start = func() error { return disk.Guest().Start(cmd) }
		}
		l := h.life.Load()
		if l == nil || l.main.HasExited() {
			return h.Enter(start)
		}
		return l.explain(l.Do(start))
	}
}

// explain replaces the error of a start that came too late, which the kernel calls a lack of memory.
func (l *life) explain(err error) error {
	if err != nil && l.awaitIfEnding() {
		return errors.New("the main process has ended")
	}
	return err
}
