package child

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

// site describes a child process in namespaces of its own, which can make machines. It has secrets, so the parent sends it over a pipe,
// and never writes it to a file.
type site struct {
	System  []byte
	Secrets map[string]string
	Here    string // the folder of the system file
	Dir     string // the folder of the nodes
	Images  bool   // files in Dir may belong to other ids than the user's
}

// newSite describes the site of a system whose nodes have their folders in dir.
func newSite(sys *system.System, dir string) (site, error) {
	text, err := sys.Marshal()
	return site{System: text, Secrets: sys.Secrets, Here: sys.Here("${here}"), Dir: dir, Images: len(sys.Images()) > 0}, err
}

// start starts a command that [machine.Site] has returned.
func (s site) start(cmd *exec.Cmd) error {
	start := (*exec.Cmd).Start
	if s.Images {
		start = ids.Start
	}
	if err := start(cmd); err != nil {
		return fmt.Errorf("start the process that makes the machines: %w", err)
	}
	return nil
}

// wait waits for the end of the child, with which all its processes end.
func (s site) wait(cmd *exec.Cmd) error {
	err := cmd.Wait()
	if err != nil && s.Images { // the child may not have done it
		err = errors.Join(err, ids.GiveBack(s.Dir))
	}
	return err
}

// prepare makes the child ready for so many nodes, and returns the system.
func (s site) prepare(nodes int) (*system.System, error) {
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

// leave ends the child. Whatever has happened, the user must be able to delete the folder.
func (s site) leave() {
	if s.Images {
		fmt.Fprintln(os.Stderr, ids.Leave(s.Dir))
		os.Exit(1)
	}
	os.Exit(0)
}
