package scenario

import (
	"context"
	"reflect"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/harness/yamlfile"
)

// action is what a step or a trigger does. It is read from the value of its key in a file.
type action interface {
	// validate reports wrong values. v is the action in the file.
	validate(v value, st *Step)
}

// stepAction is an action that a step can do.
type stepAction interface {
	action
	// do carries the action out. It returns the nodes that it picked, so that the step's `as` key can name them.
	do(ctx context.Context, r *run, st *Step) ([]string, error)
}

// triggerAction is an action that a trigger can do.
type triggerAction interface {
	action
	// changes returns the changes to make at the proxy. Any fault that they add gets the given name. "lasts" is its duration (0:
	// unlimited).
	changes(ctx context.Context, r *run, st *Step, name string, lasts Duration) (chaos.Changes, error)
}

// faultAction is an action whose fault stays active until another action ends it. The ledger measures its effect.
type faultAction interface {
	stepAction
	endedBy() ending
	// effects returns the names of the effects that are measured, besides `leaders`, `terms` and `lost_terms`. Unless the step sets minimum
	// effects, the run is unknown if the first effect in this list is 0.
	effects() []string
}

// endingAction is a fault that has its own way to end, because changes at the proxy are not enough.
type endingAction interface {
	end(ctx context.Context, r *run, e *entry) error
}

// binding is an action that picks nodes, so that the step can have `as`.
type binding interface{ binds() bool }

// ending is the action that ends a fault.
type ending string

const (
	byHeal    ending = "heal"
	byRestart ending = "restart" // or start
	byResume  ending = "resume"
)

// definition describes an action to the parser and to the documentation.
type definition struct {
	key    string // the action's YAML key in a step or a trigger
	action action // an empty action that the parser fills
	does   string // description for docs/scenarios.md
}

// actions lists every action. Everything else about an action is in the file of its type.
func actions() []definition {
	return []definition{
		{"await", &await{}, "waits until all [conditions](#await) hold"},
		{"bind", &bind{}, "does nothing; `as` gives the nodes a name for later steps"},

		{"kill", &kill{}, "kills processes with SIGKILL"},
		{"power", &power{}, "kills processes with SIGKILL and removes everything that was not synced to disk"},
		{"stop", &stop{}, "ends processes with SIGTERM; each must exit with code 0"},
		{"restart", &restart{}, "starts nodes again on their old directories; one that runs is killed first"},
		{"pause", &pause{}, "stops processes with SIGSTOP"},
		{"resume", &resume{}, "continues paused processes with SIGCONT"},
		{"wipe", &wipe{}, "deletes the data directories of nodes that are down; then `restart` starts them as old members, `start` as new nodes"},
		{"start", &start{}, "starts spares and wiped nodes without data, ready to be added as members"},

		{"clock", &clock{}, "moves the wall clocks of nodes"},

		{"members", &members{}, "changes the [members](#members), all at once"},
		{"transfer", &transfer{}, "[transfers](#transfer) the leadership"},
		{"snapshot", &snapshot{}, "makes nodes take a snapshot and compact their logs now"},

		{"disk", &disk{}, "makes the [disks](faults.md#disks) of nodes slow, faulty or full"},
		{"sync", &syncDisks{}, "writes all data of nodes to disk, as Linux does by itself within half a minute"},
		{"partition", &partition{}, "cuts the links between groups of nodes: [partitions](faults.md#partitions)"},
		{fault.Drop, &messageFault{faultType: fault.Drop}, "loses [messages](faults.md#message-faults)"},
		{fault.Error, &messageFault{faultType: fault.Error}, "answers messages with an error"},
		{fault.Delay, &messageFault{faultType: fault.Delay}, "delays messages; later ones overtake them"},
		{fault.Duplicate, &messageFault{faultType: fault.Duplicate}, "sends copies of requests"},
		{fault.Reorder, &messageFault{faultType: fault.Reorder}, "collects messages and sends them in another order"},
		{fault.Hold, &messageFault{faultType: fault.Hold}, "keeps messages until `release` or `heal`"},
		{fault.Corrupt, &messageFault{faultType: fault.Corrupt}, "changes a field of messages"},
		{"toxic", &toxic{}, "adds a [toxic](chaosproxy.md#toxics), which acts on bytes"},
		{"preset", new(preset), "adds a [preset](message-faults.md#presets) of the proxy to every link"},
		{"trigger", &trigger{}, "acts on links when a matching message passes: [triggers](faults.md#triggers)"},
		{"release", new(release), "sends the messages that a `hold` has kept; the `hold` stays active"},
		{"heal", new(heal), "ends a fault of links or disks, or a trigger and the faults that it added; `all` ends all of them"},
		{"reset", &reset{}, "resets open connections"},

		{"load", new(loadControl), "`pause`: clients begin no operation; `drain`: the same, and the step waits for running operations; `resume`: they continue"},
		{"fill", &fill{}, "writes additional keys, so that snapshots become larger"},
		{"pin", &pin{}, "makes the first clients use a single node, and only read if `reads` is true"},
		{"unpin", new(unpin), "lets all clients use every node again"},
	}
}

// actionHolder is a step or a trigger: besides its own keys, it has exactly one action.
type actionHolder interface{ actions() []definition }

// keysOf returns the keys of actions.
func keysOf(all []definition) []string {
	var keys []string
	for _, d := range all {
		keys = append(keys, d.key)
	}
	return keys
}

// actionsOf returns the actions that implement T.
func actionsOf[T action]() []definition {
	var all []definition
	for _, d := range actions() {
		if _, ok := d.action.(T); ok {
			all = append(all, d)
		}
	}
	return all
}

// action reads the one action key of a step or trigger. v is its mapping in the file.
func (v value) action(a actionHolder) (key string, found action) {
	var keys []string
	for _, d := range a.actions() {
		if at := v.at(d.key); at.Given() {
			keys = append(keys, d.key)
			at.Load(d.action)
			found = d.action
		}
	}
	switch len(keys) {
	case 0:
		v.Wrong("no action: choose from %s", yamlfile.Join(keysOf(a.actions())))
		return "", nil
	case 1:
		return keys[0], found
	}
	v.Wrong("%d actions (%s): give each an entry of its own", len(keys), yamlfile.Join(keys))
	return "", nil
}

// form shows what the value of an action looks like.
func (d definition) form() string {
	t := reflect.TypeOf(d.action).Elem()
	switch keys := yamlfile.Keys(t); {
	case len(keys) > 6:
		return "{…}"
	case len(keys) > 0:
		return "{" + yamlfile.Join(keys) + "}"
	case t.Kind() == reflect.Bool:
		return "true"
	case t.Kind() == reflect.String:
		return "NAME"
	}
	return "NODES"
}

// targeted is embedded in actions whose value is a selector.
type targeted struct{ Selector }

func (t *targeted) validate(v value, _ *Step) { v.nodes(t.Selector) }

func (*targeted) binds() bool { return true }
