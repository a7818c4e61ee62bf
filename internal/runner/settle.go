package runner

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"syscall"

	"whitewater/internal/base/ids"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/network"
	"whitewater/internal/system"
)

// Site describes a child process in namespaces of its own, which can make machines. It has secrets, so the parent sends it over a pipe,
// and never writes it to a file.
type Site struct {
	System  []byte
	Secrets map[string]string
	Here    string // the folder of the system file
	Dir     string // the folder of the nodes
	Images  bool   // files in Dir may belong to other ids than the user's
}

// NewSite describes the site of a system whose nodes have their folders in dir.
func NewSite(sys *system.System, dir string) (Site, error) {
	text, err := sys.Marshal()
	return Site{System: text, Secrets: sys.Secrets, Here: sys.Here("${here}"), Dir: dir, Images: len(sys.Images()) > 0}, err
}

// Start starts a command that [machine.Site] has returned.
func (s Site) Start(cmd *exec.Cmd) error {
	start := (*exec.Cmd).Start
	if s.Images {
		start = ids.Start
	}
	if err := start(cmd); err != nil {
		return fmt.Errorf("start the process that makes the machines: %w", err)
	}
	return nil
}

// Wait waits for the end of the child, with which all its processes end.
func (s Site) Wait(cmd *exec.Cmd) error {
	err := cmd.Wait()
	if err != nil && s.Images { // the child may not have done it
		err = errors.Join(err, ids.GiveBack(s.Dir))
	}
	return err
}

// Settle prepares the child for so many nodes, and returns the system.
func (s Site) Settle(nodes int) (*system.System, error) {
	if s.Images { // if the parent is killed, a write to it must not end this process before it has left
		signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
		keepFilesFromChildren()
	}
	sys, err := system.Unmarshal(s.System)
	if err != nil {
		return nil, err
	}
	sys.SetHere(s.Here)
	sys.Secrets = s.Secrets
	return sys, machine.Settle(append(cluster.HostNames(sys, nodes), []string{network.Clients}), cluster.Addresses(sys)...)
}

// keepFilesFromChildren sees to it that no container inherits a file which the user's shell had open.
func keepFilesFromChildren() {
	open, _ := os.ReadDir("/proc/self/fd") // without /proc, no machine starts
	for _, entry := range open {
		if fd, _ := strconv.Atoi(entry.Name()); fd > syscall.Stderr {
			syscall.CloseOnExec(fd)
		}
	}
}

// Leave ends the child. Whatever has happened, the user must be able to delete the folder.
func (s Site) Leave() {
	if s.Images {
		fmt.Fprintln(os.Stderr, ids.Leave(s.Dir))
		os.Exit(1)
	}
	os.Exit(0)
}

// Inherited returns one of the ExtraFiles of this process, and keeps it from the nodes.
func Inherited(i int) *os.File {
	syscall.CloseOnExec(3 + i)
	return os.NewFile(uintptr(3+i), "inherited")
}
