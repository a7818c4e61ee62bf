package machine

import (
	"errors"
	"fmt"
	"io/fs"
	"os/exec"
	"strings"

	"golang.org/x/sys/unix"

	"whitewater/internal/network/lan"
)

func probe(f Feature) error {
	flags := map[Feature]uintptr{
		UserNamespaces: unix.CLONE_NEWUTS, ProcessNamespaces: unix.CLONE_NEWPID | unix.CLONE_NEWNS, Machines: siteNamespaces,
		NetworkNamespaces: unix.CLONE_NEWNET, PacketSockets: unix.CLONE_NEWNET, Veth: unix.CLONE_NEWNET,
	}
	said, err := inNamespaces(unix.CLONE_NEWUSER|flags[f], []string{probeName, string(f)}).CombinedOutput()
	refused, notStarted := errors.AsType[*fs.PathError](err)
	switch {
	case errors.Is(err, unix.ENOSPC):
		return errors.New("the kernel's limit on namespaces is 0, or has been reached")
	case notStarted:
		return fmt.Errorf("make namespaces: %w", refused.Err)
	case err != nil && len(said) > 0:
		return errors.New(strings.Join(strings.Fields(string(said)), " "))
	}
	return err
}

// try uses a feature in the namespaces that probe has made for it.
func try(f Feature) error {
	switch f {
	case UserNamespaces:
		if err := unix.Sethostname([]byte("probe")); err != nil {
			return fmt.Errorf("root in a user namespace has no capabilities: %w", err)
		}
	case ProcessNamespaces:
		return mountProc()
	case PacketSockets:
		_, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW, 0)
		return err
	case Veth:
		_, err := lan.New([]string{"n1"}, 0)
		return err
	case Machines:
		return tryMachine()
	}
	return nil
}

// tryMachine runs a command on a machine. The end of the process cleans up.
func tryMachine() error {
	nodes := []string{"n1"}
	if err := Settle([][]string{nodes}); err != nil {
		return err
	}
	network, err := lan.New(nodes, 0)
	if err != nil {
		return err
	}
	m, err := Start(Config{Name: nodes[0]}, network.Namespace(nodes[0]))
	if err != nil {
		return err
	}
	defer m.Close() // also keeps the garbage collector from closing its input, which would end the machine before the command
	return m.Do(exec.Command("/bin/sh", "-c", ":").Run)
}
