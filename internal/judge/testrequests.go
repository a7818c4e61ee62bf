package judge

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/uptime"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// A caller that ends leaves requests behind. These are not overdue until they have waited so long, and longer than usual.
const (
	overdueAtExit = 50 * time.Millisecond
	overdueAtKill = time.Second // if the harness has ended the caller
)

// testRequests reads the requests that a suite or test commands have made as the load.
type testRequests struct {
	*facts
	folder   *runfolder.Folder
	commands *commandLog
}

// reply is what requests with the same end have in common.
type reply struct {
	request.Kind
	status    string
	isGivenUp bool
}

func replyTo(r request.Record) reply {
	return reply{Kind: r.Kind, status: cmp.Or(r.ErrorInside, r.Status), isGivenUp: r.Outcome == request.Abandoned && !hasReply(r)}
}

// usualReplies is what the tests get without faults.
type usualReplies struct {
	slowest       time.Duration
	slowestByName map[string]time.Duration
	errors        map[reply]bool // in a suite that passes, so a test may provoke them
}

func (t *testRequests) read() (uptime.Load, error) {
	callers, unseen := t.callers()
	if unseen != "" {
		return uptime.Load{Unseen: unseen}, nil
	}
	summary, err := t.folder.RequestTotals()
	if err != nil {
		return uptime.Load{}, err
	}
	if len(summary.Totals) == 0 {
		return uptime.Load{Unseen: "no request was recorded: the nodes need machines, and the tests must call them over TCP"}, nil
	}
	missing := int(summary.Missed)
	for _, total := range summary.Totals {
		for _, count := range total.Outcomes {
			missing += count
		}
	}
	var records []request.Record
	err = t.folder.EachRequest(func(r request.Record) {
		missing--
		if slices.Contains(callers, r.From) {
			records = append(records, r)
		}
	})
	if missing > 0 {
		return uptime.Load{Unseen: fmt.Sprintf("the record lacks %s: send fewer, or shorten the scenario", plural.Count(missing, "request"))}, err
	}
	return uptime.Load{Requests: t.classify(records)}, err
}

// callers returns the machines of the tests, or why their requests cannot be told from others.
func (t *testRequests) callers() (machines []string, unseen string) {
	machines = []string{network.Clients}
	for _, c := range t.commands.Chosen {
		if c.Service == "" || !c.Kind.Drives() {
			continue
		}
		role := t.system.Roles.Named(c.Service)
		if !role.Spared || len(role.Ports) > 0 {
			return nil, fmt.Sprintf("the requests of %s look like those of its service: move it to a spared service without ports", c)
		}
		machines = append(machines, role.NodeNames()...)
	}
	return machines, ""
}

// classify returns the requests of the load with their outcomes. Logins, messages without a reply and the like are no successes.
func (t *testRequests) classify(records []request.Record) (all []uptime.Request) {
	usual := t.usual(records)
	services := map[string]string{}
	for _, role := range t.system.Roles {
		for _, node := range role.NodeNames() {
			services[node] = role.Name
		}
	}
	pauses := t.pausesOfLoad()
	lastUsed := map[int]int64{} // by connection
	for _, r := range records {
		idleSince := cmp.Or(lastUsed[r.Connection], r.Sent)
		lastUsed[r.Connection] = r.Sent
		if isWithin(pauses, r.Sent) {
			continue
		}
		q := uptime.Request{Service: services[r.To], Name: fmt.Sprintf("`%s` to %s", r.Name, r.To), Sent: r.Sent, Ended: r.Ended}
		if hasReply(r) && r.Replied != 0 {
			q.Ended = r.Replied // the caller's kernel may delay its acknowledgement
		}
		q.Outcome, q.How = t.outcome(r, usual)
		if t.wasCutOff(r.To, span{idleSince, r.Ended}) {
			q.Outcome = uptime.LeftOut
		}
		isWork := !r.Lone && !protocols.Purpose(r.Kind).Prepares
		if isWork || q.Outcome != uptime.Served {
			all = append(all, q)
		}
	}
	return all
}

// pausesOfLoad returns the times without a driver or an anytime_ command, in order.
func (t *testRequests) pausesOfLoad() []span {
	var running []span
	for _, x := range t.commands.Executions {
		if x.Kind.Drives() || x.Kind == runfolder.Anytime {
			running = append(running, span{x.From, cmp.Or(x.To, load.Forever)})
		}
	}
	return span{0, load.Forever}.without(running)
}

// isWithin reports whether a moment lies in one of the spans, which are in order and do not overlap.
func isWithin(spans []span, when int64) bool {
	i, _ := slices.BinarySearchFunc(spans, when, func(s span, when int64) int { return cmp.Compare(s.to, when) })
	return i < len(spans) && spans[i].from <= when
}

func (t *testRequests) usual(records []request.Record) usualReplies {
	var passes []span
	for _, x := range t.commands.succeeded() {
		if x.Suite && x.Kind == runfolder.First {
			passes = append(passes, span{x.From, x.To})
		}
	}
	usual := usualReplies{slowestByName: map[string]time.Duration{}, errors: map[reply]bool{}}
	for _, r := range records {
		isCalm := !slices.ContainsFunc(t.course.Faults, func(f check.Fault) bool { return t.course.Start <= f.From && f.From <= r.Ended })
		if isCalm && hasReply(r) {
			took := span{r.Sent, r.Replied}.length()
			usual.slowest = max(usual.slowest, took)
			usual.slowestByName[r.Name] = max(usual.slowestByName[r.Name], took)
		}
		isUnserved := errorOf(r) != "" || !hasReply(r)
		mayBlameCaller := isCalm && r.ErrorInside != "" // load scripts may provoke that, too
		if mayBlameCaller || (isUnserved && isWithin(passes, r.Sent)) {
			usual.errors[replyTo(r)] = true
		}
	}
	return usual
}

func (t *testRequests) outcome(r request.Record, usual usualReplies) (outcome uptime.Outcome, how string) {
	how = cmp.Or(errorOf(r), t.timeoutOf(r, usual))
	switch {
	case r.IsTurn(), r.Outcome == request.Unseen:
		return uptime.Unclear, "cannot be read: turn TLS off, or use a protocol that the harness knows"
	case how != "" && r.Lone:
		return uptime.Unclear, "needs no reply, and may not have arrived"
	case how != "" && usual.errors[replyTo(r)]:
		return uptime.Unclear, how + ", as it did before the faults: leave out the test that provokes this"
	case how != "":
		return uptime.Failed, how
	case hasReply(r):
		return uptime.Served, ""
	}
	return uptime.LeftOut, ""
}

// timeoutOf says how long a caller has waited in vain; "" if it got a reply, or none was overdue.
func (t *testRequests) timeoutOf(r request.Record, usual usualReplies) string {
	if hasReply(r) {
		return ""
	}
	overdue := max(overdueAtExit, usual.slowestByName[r.Name])
	if r.Outcome == request.Open || t.wasKilledAt(r.Ended) {
		overdue = max(overdueAtKill, usual.slowest)
	}
	waited := span{r.Sent, r.Ended}.length()
	if waited <= overdue {
		return ""
	}
	return fmt.Sprintf("got no reply in %v", waited.Round(time.Millisecond))
}

// hasReply reports whether the whole reply was sent while the caller still waited. The caller need not have read it.
func hasReply(r request.Record) bool {
	unread := r.Outcome == request.Abandoned && r.Replied != 0 && r.Replied <= r.Ended
	return r.Outcome == request.OK || r.Outcome == request.Error || unread
}

// errorOf says how a server has failed a request; "" if it has served it, or may still do so.
func errorOf(r request.Record) string {
	switch {
	case r.Outcome == request.Closed && r.Name == request.Connect:
		return "was refused"
	case r.Outcome == request.Closed, r.Outcome == request.Dead:
		return "lost its connection"
	case r.Status == "401", r.Status == "grpc 16", r.ErrorInside == suite.RedirectOfClient: // the right answer to a caller that has not logged in
		return ""
	case protocols.Meaning(r).IsRefusal():
		return "got " + r.Status
	case r.ErrorInside != "":
		return "got " + r.ErrorInside
	}
	return ""
}

// wasKilledAt reports whether the harness killed a command at about this moment.
func (t *testRequests) wasKilledAt(when int64) bool {
	return slices.ContainsFunc(t.commands.Executions, func(x runfolder.Execution) bool {
		return x.Outcome == runfolder.Killed && span{when, x.To}.length().Abs() < time.Second
	})
}

// wasCutOff reports whether the harness itself may have broken a connection of the tests to a node, by a fault of that link or by a skip.
func (t *testRequests) wasCutOff(node string, used span) bool {
	for _, s := range t.course.Skips {
		if s.From <= used.to && used.from < s.To {
			return true
		}
	}
	return slices.ContainsFunc(t.course.Faults, func(f check.Fault) bool {
		hitsLink := slices.Contains(f.Links, [2]string{network.Clients, node}) || slices.Contains(f.Links, [2]string{node, network.Clients})
		return hitsLink && f.From <= used.to && used.from < f.End()
	})
}
