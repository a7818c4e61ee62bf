package scenario

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/yamlfile"
)

// await waits for each of its conditions in turn. Counts start at the last step that changed something (see mark).
type await struct {
	Ops         int          `yaml:"ops"`         // operations acknowledged
	Fired       string       `yaml:"fired"`       // the trigger of this name has fired
	Terms       int          `yaml:"terms"`       // the highest term has risen by this much
	LostTerms   int          `yaml:"lost_terms"`  // terms have begun and ended without a leader
	Campaigning Selector     `yaml:"campaigning"` // one of these has asked for votes or pre-votes
	Leader      Selector     `yaml:"leader"`      // one of these leads
	Elected     Selector     `yaml:"elected"`     // one of these has been elected, and leads
	NotLeader   Selector     `yaml:"not_leader"`  // none of these leads
	Truncated   Selector     `yaml:"truncated"`   // all of these have removed entries from the end of their logs
	Tail        logCondition `yaml:"tail"`        // each has at least this many uncommitted entries
	Behind      logCondition `yaml:"behind"`      // each lacks at least this many committed entries
	Commits     int          `yaml:"commits"`     // entries committed
	Compacted   compacted    `yaml:"compacted"`
	Snapshot    Selector     `yaml:"snapshot"`  // all of these have taken a snapshot
	Receiving   Selector     `yaml:"receiving"` // all of these have a part of a leader's snapshot, and not all of it
	Installed   Selector     `yaml:"installed"` // all of these have installed a leader's snapshot
	Voters      Selector     `yaml:"voters"`    // exactly these are voters, no change is under way, and those that run know it
	CaughtUp    Selector     `yaml:"caught_up"` // all of these have committed everything that any node has committed
	Exited      exited       `yaml:"exited"`
	Quiet       Duration     `yaml:"quiet"` // no term begins for this long, counted from when everything else holds
}

// logCondition is about a number of entries in the logs of nodes.
type logCondition struct {
	Of      Selector `yaml:"of"`
	Entries int      `yaml:"entries"`
}

// compacted holds when each node in Of has compacted its log beyond the last entry of every node in Past. The nodes in Past then need a
// snapshot to catch up.
type compacted struct {
	Of   Selector `yaml:"of"`
	Past Selector `yaml:"past"`
}

// exited holds when the processes of the nodes in Of have ended by themselves with an error.
type exited struct {
	Of     Selector `yaml:"of"`
	Saying string   `yaml:"saying"` // text that the exit status or the last line of standard error must contain
}

// mark is the baseline from which an await counts operations, terms and so on. A step sets it just before changing the cluster.
type mark struct {
	ok       int // operations acknowledged
	snapshot cluster.Snapshot
}

func (r *run) setMark() {
	r.mark = mark{snapshot: r.cluster.Snapshot()}
	if r.load != nil {
		r.mark.ok = r.load.Stats().Total.OK
	}
}

// binds reports whether the await has a condition that a single node can meet. The step's `as` can then name that node.
func (a *await) binds() bool { return a.Elected.given() || a.Leader.given() || a.Campaigning.given() }

func (a *await) validate(v value, st *Step) {
	if reflect.ValueOf(*a).IsZero() {
		v.Wrong("names no condition: choose from %s", yamlfile.Join(yamlfile.Keys(reflect.TypeFor[await]())))
	}
	v.conditions(reflect.ValueOf(*a))
	if a.Fired != "" {
		v.at("fired").namesStep(a.Fired, "trigger", func(st *Step) bool { return st.key == "trigger" })
	}
	if within := st.within(); time.Duration(a.Quiet) >= within {
		v.at("quiet").Wrong("%v must be shorter than the time limit of the step, %v: increase `within`", time.Duration(a.Quiet), within)
	}
}

// conditions validates those fields of a struct that the scenario file sets. If such a field is itself a struct, the file must set all of
// its fields.
func (v value) conditions(of reflect.Value) {
	for i, key := range yamlfile.Keys(of.Type()) {
		at := v.at(key)
		if !at.Given() {
			continue
		}
		switch condition := of.Field(i).Interface().(type) {
		case Selector:
			at.namedNodes(condition)
		case int:
			at.Between(condition, 1, 1<<30)
		case logCondition, compacted, exited:
			parts := reflect.ValueOf(condition)
			for j, part := range yamlfile.Keys(parts.Type()) {
				if parts.Field(j).IsZero() {
					at.Wrong("the key %s is missing", part)
				}
			}
			at.conditions(parts)
		}
	}
}

func (a *await) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, st.within())
	defer cancel()
	if a.Ops > 0 {
		if err := r.awaitOps(ctx, a.Ops, st.within()); err != nil {
			return nil, err
		}
	}
	if a.Fired != "" {
		if err := r.awaitFired(ctx, a.Fired); err != nil {
			return nil, timedOut(err, "the trigger "+a.Fired, st.within(), mayHappen)
		}
	}
	last := uint64(0)
	if a.Compacted.Of.given() {
		var err error
		if last, err = r.lastLogIndex(ctx); err != nil {
			return nil, err
		}
	}
	conditions, err := a.conditions(r.mark.snapshot, last, r.pool(isRestartable))
	if err != nil {
		return nil, err
	}
	for _, c := range conditions {
		if err := r.cluster.Await(ctx, c.what, c.holds); err != nil {
			return nil, timedOut(err, c.what, st.within(), c.mustHappen)
		}
	}
	if a.Receiving.given() {
		if err := r.awaitReceiving(ctx, a.Receiving); err != nil {
			return nil, timedOut(err, a.Receiving.String()+" to receive a part of a snapshot", st.within(), mayHappen)
		}
	}
	if a.Exited.Of.given() {
		if err := r.awaitExit(ctx, a.Exited, st.within()); err != nil {
			return nil, err
		}
	}
	if a.Quiet > 0 {
		if err := r.awaitQuiet(ctx, time.Duration(a.Quiet)); err != nil {
			return nil, err
		}
	}
	return lastBy(conditions, r.cluster.Snapshot()), nil
}

// lastBy finds the last condition that a single node can meet, and returns that node. It returns nil if there is none.
func lastBy(conditions []condition, now cluster.Snapshot) []string {
	for _, c := range slices.Backward(conditions) {
		if c.by == nil {
			continue
		}
		if node := c.by(now); node != "" {
			return []string{node}
		}
		return nil
	}
	return nil
}

// lastLogIndex returns the highest index in the log of a running node. This is an upper bound for the log of a killed node, which can have
// more entries on disk than its event log shows.
func (r *run) lastLogIndex(ctx context.Context) (uint64, error) {
	last := 0.0
	for _, n := range r.nodes(isRunning) {
		sample, err := r.scraper.ScrapeNow(ctx, n)
		if err != nil {
			return 0, err
		}
		last = max(last, sample.Series["raft_last_log_index"])
	}
	return uint64(last), nil
}

func (r *run) awaitOps(ctx context.Context, n int, within time.Duration) error {
	done := func() int { return r.load.Stats().Total.OK - r.mark.ok }
	if done() >= n {
		return nil
	}
	err := r.load.AwaitOK(ctx, n-done())
	return timedOut(err, fmt.Sprintf("%d acknowledged operations: there were %d", n, done()), within, mayHappen)
}

// receivingPoll is the time between two looks at the files of a node that may be receiving a snapshot.
const receivingPoll = 5 * time.Millisecond

// awaitReceiving waits until the selected nodes run and have a part of a snapshot.
func (r *run) awaitReceiving(ctx context.Context, s Selector) error {
	nodes, err := s.pick(r.pool(isRestartable))
	for err == nil && slices.ContainsFunc(nodes, func(n string) bool { return !r.cluster.Receives(n) }) {
		err = sleepUntil(ctx, time.Now().Add(receivingPoll))
	}
	return err
}

// awaitExit waits until processes have ended by themselves, with an error in their logs.
func (r *run) awaitExit(ctx context.Context, x exited, within time.Duration) error {
	nodes, err := x.Of.pick(r.pool(isRestartable))
	if err != nil {
		return err
	}
	for _, n := range nodes {
		exit, err := r.cluster.AwaitExit(ctx, n)
		if err != nil {
			return timedOut(err, n+" to exit", within, mustHappen)
		}
		r.log.Info("node exited as expected", "node", n, "how", exit.How)
		r.ledger.exited(n, exit.Mono)
		if exit.Clean || !strings.Contains(exit.How, x.Saying) {
			return violated("%s exited with %q, but the scenario expects an error that contains %q", n, exit.How, x.Saying)
		}
	}
	return nil
}

// awaitQuiet waits for the given duration. It returns an error as soon as a term begins or a leader is elected.
func (r *run) awaitQuiet(ctx context.Context, long time.Duration) error {
	since := r.cluster.Snapshot()
	quiet, cancel := context.WithTimeout(ctx, long)
	defer cancel()
	err := r.cluster.Await(quiet, "an election", func(s cluster.Snapshot) bool {
		return len(s.Elections) > len(since.Elections) || s.MaxTerm() > since.MaxTerm()
	})
	if err != nil {
		if quiet.Err() != nil && ctx.Err() == nil {
			return nil
		}
		return err
	}
	now := r.cluster.Snapshot()
	return tooLate("no election was expected for %v, but the highest term went from %d to %d; elected: %v",
		long, since.MaxTerm(), now.MaxTerm(), now.Elections[len(since.Elections):])
}
