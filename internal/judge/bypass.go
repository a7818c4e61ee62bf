package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

const (
	mostWaysShown  = 6
	machinesRemedy = "set `machines: true` in the system file, so that faults act on all packets; `harness doctor` says whether this machine allows it"
)

// judgeBypasses marks the faults of links during which nodes had a way past the proxy or the switch, and makes the run unknown.
func (r *faultReach) judgeBypasses(faults []check.Fault) {
	var tcp, udp, local []cluster.Bypass
	for _, b := range r.course.Bypasses {
		if b.Fault < 0 || b.Fault >= len(faults) {
			continue
		}
		faults[b.Fault].Bypassed = true
		switch {
		case b.Kind != "":
			local = append(local, b.Bypass)
		case b.UDP:
			udp = append(udp, b.Bypass)
		default:
			tcp = append(tcp, b.Bypass)
		}
	}
	unknown := func(format string, args ...any) {
		r.flaws = append(r.flaws, check.Finding{Check: runfolder.LinkFaults, Verdict: check.Unknown, Summary: fmt.Sprintf(format, args...)})
	}
	if len(local) > 0 {
		unknown("nodes had a way past the network during a fault of links (%s): in the system file, "+
			"let them reach each other only at ${addr.PORT}, and keep each node's sockets and files in its ${dir}", describeWays(local))
	}
	if len(tcp) > 0 {
		unknown("nodes were connected past the proxy during a fault of links (%s): %s; or %s", describeWays(tcp), r.remedyFor(tcp), machinesRemedy)
	}
	if len(udp) > 0 {
		unknown("nodes had UDP sockets during a fault of links, and the proxy cuts no UDP (%s): %s", describeWays(udp), machinesRemedy)
	}
}

// describeWays returns a text such as "n1 to port gossip of n2, n2 to port 7001 of n1".
func describeWays(ways []cluster.Bypass) string {
	var words []string
	for _, b := range ways {
		text := fmt.Sprintf("port %s of %s", cmp.Or(b.Port, strconv.Itoa(int(b.Number))), b.To)
		if b.Kind != "" {
			text = fmt.Sprintf("%s through the %s %s", b.To, b.Kind, b.Path)
		}
		if b.From != "" {
			text = b.From + " to " + text
		}
		words = append(words, text)
	}
	slices.Sort(words)
	if words = slices.Compact(words); len(words) > mostWaysShown {
		words = append(words[:mostWaysShown], fmt.Sprintf("and %d more", len(words)-mostWaysShown))
	}
	return strings.Join(words, ", ")
}

// remedyFor says how to lead direct connections through the proxy.
func (r *faultReach) remedyFor(ways []cluster.Bypass) string {
	const addresses = "give the nodes each other's ${addr.PORT} instead of ${listen.PORT}, or set `redirect: true`"
	if !slices.ContainsFunc(ways, func(b cluster.Bypass) bool { return !slices.Contains(r.system.Peer, b.Port) }) {
		return addresses
	}
	const list = "list every such port in `ports` and `peer`"
	if r.system.Redirect {
		return list
	}
	return list + ", and " + addresses
}

// bypassedFault explains a finding that may blame the system for a fault of links that did not hold. What clients saw is wrong whatever
// the network did, but what a step expects and how long something takes depend on it. A step may rely on an earlier cut, too.
func (r *faultReach) bypassedFault(f check.Finding) (all []trouble) {
	for _, cut := range r.course.Faults {
		if cut.Bypassed && (f.Check == plan.FindTimeline || f.Class == check.Liveness && r.timing.spanOf(f).from < cut.End()) {
			all = append(all, canCause("the nodes had a way around a fault of links", since(cut.From, f)...)...)
		}
	}
	return all
}
