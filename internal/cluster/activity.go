package cluster

import (
	"path"
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/cluster/host"
)

// activity is what /proc shows about the processes of a node. One that ends meanwhile shows nothing.
type activity []procfs.Proc

func activityOf(p host.Process) (a activity) {
	for _, id := range p.Members() {
		if process, err := procfs.NewProc(id); err == nil {
			a = append(a, process)
		}
	}
	return a
}

// runs reports whether the command line of a process matches. Its program is given without the folder.
func (a activity) runs(matches func(program string, args []string) bool) bool {
	return slices.ContainsFunc(a, func(p procfs.Proc) bool {
		words, _ := p.CmdLine()
		return len(words) > 0 && matches(path.Base(words[0]), words[1:])
	})
}

func (a activity) hasShell() bool {
	return a.runs(func(program string, _ []string) bool {
		return slices.Contains([]string{"sh", "bash", "dash", "ash"}, program)
	})
}

// onlyStaysAlive reports whether a process does nothing for at least this long, in one of the usual ways to keep a container running.
func (a activity) onlyStaysAlive(least time.Duration) bool {
	return a.runs(func(program string, args []string) bool {
		if program == "sleep" && len(args) == 1 {
			seconds, _ := strconv.ParseFloat(args[0], 64) // also "infinity"
			return seconds > least.Seconds()
		}
		return program == "tail" && slices.Contains(args, "/dev/null")
	})
}

// listensPublicly reports whether other machines can connect to a TCP port of the node, which must have a machine.
func (a activity) listensPublicly() bool {
	return len(a.publicPorts()) > 0
}

// publicPorts returns the TCP ports on which the node's machine listens for others.
func (a activity) publicPorts() (ports []string) {
	const listening = 10 // TCP_LISTEN
	if len(a) == 0 {
		return nil
	}
	own, err := procfs.NewFS("/proc/" + strconv.Itoa(a[0].PID))
	if err != nil {
		return nil
	}
	//lint:ignore SA1019 netlink would have to enter the network namespace of the node
	four, _ := own.NetTCP()
	//lint:ignore SA1019 likewise
	six, _ := own.NetTCP6()
	for _, socket := range append(four, six...) {
		if socket.St == listening && !socket.LocalAddr.IsLoopback() {
			ports = append(ports, strconv.FormatUint(socket.LocalPort, 10))
		}
	}
	return ports
}

// isBusy reports whether a process waits for a disk, or has used more than a tenth of a processor since "used" was last set.
func (a activity) isBusy(used *time.Duration, since time.Duration) (busy bool) {
	before := *used
	*used = 0
	for _, p := range a {
		stat, _ := p.Stat()
		*used += time.Duration(stat.CPUTime() * float64(time.Second))
		busy = busy || stat.State == "D"
	}
	return busy || *used-before > since/10
}
