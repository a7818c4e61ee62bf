package validate

import (
	"fmt"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/system"
)

// The names of the steps that Read looks at.
const (
	stepCalm     = "served-without-faults"
	stepResumed  = "served-after-pause"
	stepReplaced = "served-after-failover"
	stepDisk     = "slow-syncs"
	stepCut      = "cut"
	stepHealed   = "served-after-cut"
	stepPause    = "pause-all"
	stepLeader   = "lose-leader"
	stepElected  = "new-leader"
	stepKill     = "kill-all"
	stepRestart  = "restart-all"
	stepRestored = "served-after-restart"
)

// actionStep returns the name of the step that tries an action.
func actionStep(action string) string {
	return "action-" + strings.Trim(strings.ReplaceAll(action, "_", "u_"), "_")
}

const (
	// requestTimeout is short, so that a client which waits for a dead leader adds little to the measured failover.
	requestTimeout = 500 * time.Millisecond
	// longestFailover is how long a failover may take at least, so that it can be measured even if the file states too little.
	longestFailover = 30 * time.Second
	// downTime is how long all nodes stay dead.
	downTime = time.Second
	maxNodes = 9
)

// timeline is the text of a plan's steps.
type timeline struct {
	sys    *system.System
	steps  []string
	spares int
}

func (t *timeline) add(format string, args ...any) {
	t.steps = append(t.steps, "  - {"+fmt.Sprintf(format, args...)+"}\n")
}

// Plan returns the scenario that tries the abilities of a system. "disks" is false on a machine that cannot watch the nodes' disks. Steps
// that can leave the cluster broken come last.
func Plan(sys *system.System, disks bool) (*plan.Plan, error) {
	t := &timeline{sys: sys}
	t.add("await: {ops: 100}, name: %s, after: 2500ms", stepCalm) // the journal has a state each second, and Read compares two
	for _, action := range sys.Upkeep() {
		t.add("act: {do: %q, on: 1 all}, name: %s", action, actionStep(action))
	}
	if disks && sys.Has(system.Disk, system.Data) {
		t.add("disk: {of: all, slow: 1ms}, name: %s, effect: {hits: 0}", stepDisk)
		t.add("heal: %s, after: 1500ms", stepDisk)
	}
	t.transfers()
	if sys.Has(system.Peers) && sys.Nodes > 1 {
		t.add("partition: {groups: [%s]}, name: %s, effect: {hits: 0}", cutGroups(sys), stepCut)
		t.add("heal: %s, after: %v", stepCut, sys.Stretch(time.Second, system.UsualFailover).Round(time.Millisecond))
		t.add("await: {ops: 50}, name: %s", stepHealed)
	}
	t.add("pause: all, name: %s", stepPause)
	t.add("resume: all, after: 1s")
	t.add("await: {ops: 50}, name: %s", stepResumed)
	t.failover()
	if sys.Has(system.Disk) {
		t.add("kill: all, name: %s", stepKill)
		t.add("restart: all, name: %s, after: %v", stepRestart, downTime)
		t.add("await: {ops: 100}, name: %s", stepRestored)
	}
	t.members()
	return plan.Parse("validate.yaml", fmt.Appendf(nil, `name: validate
description: Each ability that the system file describes is tried once.
keep_going: true
cluster: {spares: %d}
load: {clients: 8, keys: 8, rate: 200, request_timeout: %v, deadline: 2s}
expect: {ok: {get: 1}}
timeline:
%s`, t.spares, requestTimeout, strings.Join(t.steps, "")))
}

// cutGroups returns the groups of the partition. A service may call no other, so all of them are cut off from each other.
func cutGroups(sys *system.System) string {
	var groups []string
	for i, node := range system.NodeNames(sys, sys.Nodes) {
		if sys.Has(system.Services) && sys.Roles.Of(i).IsExposed() {
			groups = append(groups, node)
		}
	}
	if len(groups) < 2 {
		return "1 all, rest"
	}
	return strings.Join(groups, ", ")
}

func (t *timeline) transfers() {
	if !t.sys.Has(system.Leader, system.Can(system.ActionTransfer)) {
		return
	}
	t.add("transfer: {to: follower}, name: %s", actionStep(system.ActionTransfer))
	if t.sys.Has(system.Can(system.ActionResign)) {
		t.add("await: {ops: 20}")
		t.add("transfer: {}, name: %s", actionStep(system.ActionResign))
	}
}

// failsOver reports whether a majority is left without the leader, and the harness can tell who leads.
func failsOver(sys *system.System) bool {
	return sys.Has(system.Leader) && sys.FixedLeader == "" && sys.Voters() > 2
}

func (t *timeline) failover() {
	if !failsOver(t.sys) {
		return
	}
	fault, within := "kill", max(longestFailover, t.sys.Patience())
	if !t.sys.Has(system.Disk) {
		fault = "pause" // a killed node would lose its data
	}
	t.add("%s: leader, name: %s, as: Old", fault, stepLeader)
	successors, hold := "not Old", time.Duration(0)
	if t.sys.Has(system.Groups) {
		successors = "all of Old not Old"
	}
	if t.sys.Has(system.Groups) || t.sys.Nodes > 3 { // other shards may serve meanwhile, so only time shows that a key stays dead
		stated := time.Duration(t.sys.Failover)
		hold = stated + check.FailoverMargin(stated)
	}
	t.add("await: {elected: %s}, name: %s, within: %v", successors, stepElected, within)
	t.add("await: {ops: 100}")
	t.add("heal: %s, after: %v", stepLeader, hold)
	t.add("await: {ops: 50}, name: %s", stepReplaced)
}

// members adds a spare, swaps it for a second one, and removes the last that was added, as far as the system has these actions.
func (t *timeline) members() {
	can := func(action string) bool { return t.sys.Has(system.Can(action)) }
	spare := func() string {
		t.spares++
		name := fmt.Sprintf("n%d", t.sys.Nodes+t.spares)
		t.add("start: %s, name: start-%s", name, name)
		return name
	}
	last := fmt.Sprintf("n%d", t.sys.Nodes)
	if can(system.ActionAdd) && t.sys.Nodes < maxNodes {
		last = spare()
		t.add("members: {add: %s}, name: %s", last, actionStep(system.ActionAdd))
		t.add("await: {ops: 20}")
		if can(system.ActionMembers) && can(system.ActionRemove) && t.sys.Nodes+1 < maxNodes {
			first := last
			last = spare()
			t.add("members: {add: %s, remove: %s}, name: %s", last, first, actionStep(system.ActionMembers))
		}
	}
	if can(system.ActionRemove) && last != "n1" {
		t.add("members: {remove: %s}, name: %s", last, actionStep(system.ActionRemove))
	}
}
