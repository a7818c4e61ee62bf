package machine

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strconv"
	"strings"
	"syscall"

	"whitewater/internal/base/reexec"

	"golang.org/x/sys/unix"
)

// Machine is the namespaces of one node, from a boot to a power loss. They last over restarts of the node's programs.
type Machine struct {
	init    *exec.Cmd
	network *os.File
	clocks  string   // see offsetsFromNow; "": those of the host
	kinds   []string // of its other namespaces; mnt is last, because it changes /proc
}

const initReady = "ready\n"

// Start boots a machine in a network namespace. The caller must be a site.
func Start(c Config, network *os.File) (*Machine, error) {
	if !reexec.Knows(initName) {
		return nil, errNoMain
	}
	config, configErr := json.Marshal(c)
	cmd := &exec.Cmd{Path: reexec.Self, Args: []string{initName, string(config)}, SysProcAttr: &syscall.SysProcAttr{
		Cloneflags: unix.CLONE_NEWPID | unix.CLONE_NEWNS | unix.CLONE_NEWUTS | unix.CLONE_NEWIPC, Setsid: true,
	}}
	m := &Machine{init: cmd, network: network, kinds: []string{"pid", "uts", "ipc", "mnt"}}
	if c.NoProcessIDs {
		cmd.SysProcAttr.Cloneflags &^= unix.CLONE_NEWPID
		m.kinds = m.kinds[1:]
	}
	_, inErr := cmd.StdinPipe() // stays open until Wait, or until this process ends
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(configErr, inErr, outErr, onThread(m.enterNetwork, cmd.Start)); err != nil {
		return nil, fmt.Errorf("start the machine of %s: %w", c.Name, err)
	}
	if line, err := bufio.NewReader(out).ReadString('\n'); line != initReady {
		m.Close()
		return nil, errors.Join(fmt.Errorf("start the machine of %s: %s", c.Name, strings.TrimSpace(line)), err)
	}
	m.restartClocks(c.Restarts)
	return m, nil
}

// runInit is the first process of a machine. It returns when its input ends; the kernel then kills all other processes of the machine.
func runInit(config string) error {
	signal.Ignore(unix.SIGCHLD, unix.SIGHUP, unix.SIGINT, unix.SIGQUIT, unix.SIGTERM) // with SIGCHLD ignored, the kernel reaps orphans
	var c Config
	if err := json.Unmarshal([]byte(config), &c); err != nil {
		return err
	}
	if err := mountProc(); err != nil {
		return err
	}
	if err := assumeIdentity(c.Name); err != nil {
		return err
	}
	if err := renewMemory(c); err != nil {
		return err
	}
	// Without this setting, only an ordinary user's ports below 1024 fail, with a clear error.
	_ = os.WriteFile("/proc/sys/net/ipv4/ip_unprivileged_port_start", []byte("0"), 0)
	// Machines share /tmp, where programs name files after their process id. So each counts from another id, if the kernel has this file.
	if !c.NoProcessIDs {
		_ = os.WriteFile("/proc/sys/kernel/ns_last_pid", []byte(strconv.Itoa(300+rand.IntN(30_000))), 0)
	}
	fmt.Print(initReady)
	_, err := io.Copy(io.Discard, os.Stdin)
	return err
}

// Init returns the id of the process that becomes the parent of the machine's orphans.
func (m *Machine) Init() int { return m.init.Process.Pid }

// Do calls start on a thread that has entered the machine, so that the processes which it starts run there. They must not have a
// parent-death signal: the thread ends at once.
func (m *Machine) Do(start func() error) error { return onThread(m.enter, start) }

// onThread calls enter and then f on a thread that ends afterwards.
func onThread(enter, f func() error) error {
	result := make(chan error, 1)
	go func() {
		runtime.LockOSThread() // without an unlock, the thread ends with the goroutine
		if unix.Gettid() == os.Getpid() {
			// The first thread cannot end, and /proc/self shows its namespaces. While it is locked here, the next call gets another.
			defer runtime.UnlockOSThread()
			result <- onThread(enter, f)
		} else if err := enter(); err != nil {
			result <- fmt.Errorf("enter the machine: %w", err)
		} else {
			result <- f()
		}
	}()
	return <-result
}

// InNetwork calls f on a thread in the machine's network namespace. The sockets that f opens stay there.
func (m *Machine) InNetwork(f func() error) error { return onThread(m.enterNetwork, f) }

func (m *Machine) enterNetwork() error { return unix.Setns(int(m.network.Fd()), unix.CLONE_NEWNET) }

func (m *Machine) enter() error {
	if err := unix.Unshare(unix.CLONE_FS); err != nil { // threads that share their root cannot differ in their mounts
		return err
	}
	if err := errors.Join(m.enterNetwork(), m.enterClocks()); err != nil {
		return err
	}
	for _, kind := range m.kinds {
		file, err := os.Open(fmt.Sprintf("/proc/%d/ns/%s", m.Init(), kind))
		if err != nil {
			return err
		}
		if err := errors.Join(unix.Setns(int(file.Fd()), 0), file.Close()); err != nil {
			return fmt.Errorf("%s: %w", kind, err)
		}
	}
	return nil
}

// Close ends all processes of the machine. It returns once they are gone, so something must wait for those that Do has started.
func (m *Machine) Close() {
	_ = m.init.Process.Kill() // fails only if it has ended
	_ = m.init.Wait()         // reports that signal
}
