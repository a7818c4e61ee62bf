package skip

import (
	"encoding/hex"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
)

// Some short timers of TCP run although no packet is between the nodes:
//
//   - A full backlog drops a segment on loopback, which is then repeated.
//   - TCP_DEFER_ACCEPT hides a silent connection from its server.
//   - TCP_CORK and MSG_MORE hold data back.
//
// They keep the true time, so a jump waits for them. The table of sockets shows them, but is too slow to read before each jump.

// shortTimers is what tells when a node's table must be read.
type shortTimers struct {
	clean bool   // the table showed none
	drops string // the counters of segments that listeners have dropped
	used  int64  // processor time
}

// awaitedTimer must be called while all is idle. After it has read a table, another look is needed: a timer may just have fired.
func (s *Skipper) awaitedTimer() (o Obstacle) {
	connected := false
	for _, n := range s.nodes {
		connected = n.board.Connects.Swap(false) || connected
	}
	for _, n := range s.nodes {
		old := n.timers
		if connected || !old.clean {
			n.timers.drops = listenDrops(n.netFile("netstat"))
		}
		if n.board.Corks.Load() {
			n.timers.used = n.used()
		}
		if old.clean && n.timers == old {
			continue
		}
		if n.timers.clean = !slices.ContainsFunc(strings.Split(n.netFile("tcp")+n.netFile("tcp6"), "\n"), s.awaitsTimer); !n.timers.clean {
			o = Obstacle{Node: n.name, What: "a connection waited for a timer of TCP"}
		} else if !o.holds() {
			o = n.unsettled()
		}
	}
	return o
}

// netFile reads a file about the node's network stack; "" if the node is down or paused.
func (n *node) netFile(name string) string {
	for _, t := range n.threads {
		if t.Halted || t.Thread == n.board.Tracer {
			continue
		}
		if text, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/%s", t.ID, name)); err == nil {
			return string(text)
		}
	}
	return ""
}

// listenDrops reads /proc/net/netstat, which begins with a line of names and one of values.
func listenDrops(netstat string) (counts string) {
	names, rest, _ := strings.Cut(netstat, "\n")
	values := strings.Fields(rest)
	for i, name := range strings.Fields(names) {
		if (name == "ListenDrops" || name == "TCPDeferAcceptDrop") && i < len(values) {
			counts += " " + values[i]
		}
	}
	return counts
}

// awaitsTimer takes a line of /proc/net/tcp.
func (s *Skipper) awaitsTimer(line string) bool {
	const halfOpen, resends, probes = "03", "01:", "04:"
	fields := strings.Fields(line)
	if len(fields) < 6 {
		return false
	}
	switch state, timer := fields[3], fields[5]; {
	case state == halfOpen:
		return s.around.Fate(addressIn(fields[1]), addressIn(fields[2])) == Alive
	case strings.HasPrefix(timer, resends): // the switch knows those between nodes
		peer := addressIn(fields[2]).Addr()
		return peer.IsLoopback() || peer == addressIn(fields[1]).Addr()
	case strings.HasPrefix(timer, probes) && len(fields) > 12: // it ends a cork. It also asks a full receiver, but ever more rarely
		left, _ := strconv.ParseInt(timer[len(probes):], 16, 64)
		firstPause, _ := strconv.ParseInt(fields[12], 10, 64)
		return left <= 2*firstPause
	}
	return false
}

// addressIn reads an address whose words have their lowest byte first, as in 0100007F:1F90.
func addressIn(field string) netip.AddrPort {
	words, digits, _ := strings.Cut(field, ":")
	raw, _ := hex.DecodeString(words) // the kernel has written it
	for word := range slices.Chunk(raw, 4) {
		slices.Reverse(word)
	}
	host, _ := netip.AddrFromSlice(raw)
	port, _ := strconv.ParseUint(digits, 16, 16)
	return netip.AddrPortFrom(host.Unmap(), uint16(port))
}
