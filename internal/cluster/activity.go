package cluster

import (
	"net"
	"path"
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/cluster/host"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/instrument/waits"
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

func (a activity) hasShell() bool {
	return slices.ContainsFunc(a, func(p procfs.Proc) bool {
		words, _ := p.CmdLine()
		return len(words) > 0 && slices.Contains([]string{"sh", "bash", "dash", "ash"}, path.Base(words[0]))
	})
}

// waitsWithin looks at the waits that take less than a time. "pausing": a process with a single thread, such as the command sleep, waits
// for nothing but the time. "dormant": no thread has such a wait.
func (a activity) waitsWithin(horizon time.Duration) (pausing, dormant bool) {
	dormant = len(a) > 0
	for _, p := range a {
		threads := waits.Of(p.PID)
		for _, w := range threads {
			if w.Limit < horizon {
				pausing = pausing || (w.Sleeps && len(threads) == 1)
				dormant = false
			}
		}
	}
	return pausing, dormant
}

// asleep is how the threads of a node wait.
type asleep struct {
	longest time.Duration // of the waits that end within [steady.Horizon]
	long    bool          // see [steady.Look.LongSleep]
	dormant bool          // no thread wakes by itself within the horizon
}

func (a activity) sleep() asleep {
	all := asleep{dormant: len(a) > 0}
	for _, p := range a {
		for _, w := range waits.Of(p.PID) {
			all.long = all.long || (w.Sleeps && w.Limit >= time.Second)
			if w.Limit > steady.Horizon {
				continue
			}
			all.dormant = false
			all.longest = max(all.longest, w.Limit)
		}
	}
	return all
}

// sockets are those of TCP on the machine of a node.
type sockets struct {
	public      []string          // the ports on which it listens for others
	loopback    map[string]string // the addresses at which it listens for itself, by port
	connections int
	outward     int // those of the connections that are established with another machine
}

func (a activity) sockets() sockets {
	const established, connecting, listening = 1, 2, 10 // TCP_ESTABLISHED, TCP_SYN_SENT, TCP_LISTEN
	all := sockets{loopback: map[string]string{}}
	if len(a) == 0 {
		return all
	}
	own, err := procfs.NewFS("/proc/" + strconv.Itoa(a[0].PID))
	if err != nil {
		return all
	}
	//lint:ignore SA1019 netlink would have to enter the network namespace of the node
	four, _ := own.NetTCP()
	//lint:ignore SA1019 likewise
	six, _ := own.NetTCP6()
	for _, socket := range append(four, six...) {
		port := strconv.FormatUint(socket.LocalPort, 10)
		switch {
		case socket.St == established || socket.St == connecting:
			all.connections++
			if socket.St == established && !socket.RemAddr.Equal(socket.LocalAddr) && !socket.RemAddr.IsLoopback() {
				all.outward++
			}
		case socket.St == listening && socket.LocalAddr.IsLoopback():
			all.loopback[port] = net.JoinHostPort(socket.LocalAddr.String(), port)
		case socket.St == listening:
			all.public = append(all.public, port)
		}
	}
	return all
}

// isRunnable reports whether a process runs, or waits for a processor. On a busy host it may get too little of one to look busy.
func (a activity) isRunnable() bool {
	return slices.ContainsFunc(a, func(p procfs.Proc) bool {
		stat, _ := p.Stat()
		return stat.State == "R"
	})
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
