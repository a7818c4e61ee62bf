package stage

import (
	"context"
	"fmt"
	"hash/fnv"
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan/selector"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/record"
)

// Stage is a running cluster. System, Cluster and Log are required.
type Stage struct {
	System  *system.System
	Cluster *cluster.Cluster
	Net     proxy.Control     // for triggers; only a network with the ability Control has it
	Flags   map[string]string // that the scenario gave the nodes
	Load    *load.Load        // nil: there are no clients
	Driver  load.Driver       // of the clients
	Drivers Drivers           // nil: there are no test commands
	Rate    float64           // operations per second that the drivers stand for, if there are no clients
	Seed    uint64
	Log     *slog.Logger
	Journal *runfolder.Journal // nil: nothing is recorded
	Folder  *runfolder.Folder  // has the output of the nodes; nil: no step may await a line
	Lookout *Lookout
	Lenient bool // the plan has best_effort; see also [selector.Pool]

	Ledger Ledger
	Mark   Mark
	Talk   Talk
	bound  map[string][]string // nodes by the name that a step gave them

	// Deprecated: Use Cluster.Network.
	Switch cluster.Switch

	Surveys  []runfolder.Survey // so far
	Commands Rester             // nil: there are no test commands
	Meter    Meter              // nil: the requests of the drivers are not seen

	// Armed is called when a step begins to wait for its requests. The step then waits until the channel is closed. Armed may be nil.
	Armed func(*trap.Set) <-chan struct{}

	AroundSkip time.Duration // the time that the metric rules need for a reading before and after a skip
}

// Mark is the baseline from which an await counts operations, terms and so on.
type Mark struct {
	OK       int // operations acknowledged or, without clients, drivers that have succeeded
	Driven   int // drivers that had succeeded
	Snapshot cluster.Snapshot
	Printed  map[string]int64 // the size of each output of a node, by its path
	// Watched is like Printed, from before the wait for the steady state. Only the first mark of a run has it.
	Watched map[string]int64
}

// SetMark moves the baseline to now. A step calls it just before it changes the cluster.
func (s *Stage) SetMark() {
	s.Mark = Mark{Snapshot: s.Cluster.Snapshot()}
	s.MarkLoad()
	if s.Folder != nil {
		s.Mark.Printed = OutputSizes(s.Folder, s.Cluster.Nodes())
	}
}

// OutputSizes returns [Mark.Printed]. It leaves out the files that it cannot reach. An await that reads them reports the error.
func OutputSizes(folder *runfolder.Folder, nodes []string) map[string]int64 {
	sizes := map[string]int64{}
	for _, node := range nodes {
		paths, _ := folder.Outputs(node)
		for _, path := range paths {
			if info, err := os.Stat(path); err == nil {
				sizes[path] = info.Size()
			}
		}
	}
	return sizes
}

// Note records a problem that does not end the step.
func (s *Stage) Note(where string, kind runfolder.Kind, err error) {
	s.NoteProblem(runfolder.Problem{Where: where, Kind: kind, Text: err.Error()})
}

// NoteProblem records that a problem has happened now.
func (s *Stage) NoteProblem(p runfolder.Problem) {
	p.When = record.Monotonic()
	s.Log.Warn("problem", "where", p.Where, "kind", p.Kind, "err", p.Text)
	s.Journal.Add(runfolder.Entry{Problem: &p})
}

// Candidates says which nodes an action can act on.
type Candidates func(cluster.Endpoint) bool

// AnyNode accepts every node.
func AnyNode(cluster.Endpoint) bool { return true }

// IsRunning accepts nodes whose process runs and is not paused.
func IsRunning(e cluster.Endpoint) bool { return e.State == cluster.Running }

// IsDown accepts nodes that wait for a restart.
func IsDown(e cluster.Endpoint) bool { return e.State == cluster.Down }

// IsPaused accepts paused nodes.
func IsPaused(e cluster.Endpoint) bool { return e.State == cluster.Paused }

// HasProcess accepts nodes that run or are paused.
func HasProcess(e cluster.Endpoint) bool { return IsRunning(e) || IsPaused(e) }

// IsPresent accepts all nodes but spares and wiped ones.
func IsPresent(e cluster.Endpoint) bool { return e.State != cluster.Absent }

// ShowsCommit accepts the nodes that can catch up: all but those of services whose status has no commit index.
func (s *Stage) ShowsCommit(e cluster.Endpoint) bool {
	return s.System.Has(system.Copies) || slices.ContainsFunc(e.Status, func(p observe.StatusPage) bool { return p.Commit != "" })
}

// HasRun accepts nodes that have been ready at least once.
func HasRun(e cluster.Endpoint) bool { return e.Started }

// Nodes returns the nodes that are candidates, in order.
func (s *Stage) Nodes(are Candidates) []string {
	var nodes []string
	for _, e := range s.Cluster.Endpoints() {
		if are(e) {
			nodes = append(nodes, e.ID)
		}
	}
	return nodes
}

// Endpoint returns the addresses and the state of a node; the zero value if there is no such node.
func (s *Stage) Endpoint(node string) cluster.Endpoint {
	for _, e := range s.Cluster.Endpoints() {
		if e.ID == node {
			return e
		}
	}
	return cluster.Endpoint{}
}

// Pick returns the nodes that a selector selects. Roles other than `leader` skip the nodes in "taken". If the selector depends on the
// leader, Pick waits for a leader first. Random choices depend only on the seed and the step's id.
func (s *Stage) Pick(ctx context.Context, st Step, sel selector.Selector, from Candidates, taken ...string) ([]string, error) {
	p := s.Pool(from)
	if sel.NeedsLeader() {
		ctx, cancel := context.WithTimeout(ctx, st.Within)
		defer cancel()
		err := s.Cluster.Await(ctx, "a leader", func(cluster.Snapshot) bool {
			p = s.Pool(from)
			return !sel.LacksLeader(p)
		})
		if err != nil {
			return nil, TimedOut(err, "a leader", st.Within, MustHappen)
		}
	}
	p.Taken, p.Rand, p.Lenient = taken, s.Rand(st), s.Lenient
	return sel.Pick(p)
}

// Rand returns the random source of a step. Each call returns the same numbers.
func (s *Stage) Rand(st Step) *rand.Rand {
	id := fnv.New64a()
	id.Write([]byte(st.ID))
	return rand.New(rand.NewPCG(s.Seed, id.Sum64()))
}

// PickOne is like Pick for a selector that must mean one node.
func (s *Stage) PickOne(ctx context.Context, st Step, sel selector.Selector, from Candidates) (string, error) {
	nodes, err := s.Pick(ctx, st, sel, from)
	if err == nil && len(nodes) != 1 {
		err = fmt.Errorf("%q means %d nodes (%s): name one", sel, len(nodes), strings.Join(nodes, ", "))
	}
	if err != nil {
		return "", err
	}
	return nodes[0], nil
}

// Pool returns what a selector picks from now.
func (s *Stage) Pool(from Candidates) selector.Pool {
	now := s.Cluster.Snapshot()
	p := PoolOf(s.System, s.Cluster.Nodes())
	p.Voters, p.Eligible, p.Leader, p.Bound = s.Voters(now), s.Nodes(from), now.Leader(), s.bound
	if p.Leaders, p.Groups = now.Leaders(), now.Groups(); len(p.Groups) > 0 {
		p.Voters = slices.DeleteFunc(p.Voters, func(n string) bool { return now.Views[n].Group == "" })
	}
	return p
}

// PoolOf returns what a selector picks from before the nodes have started.
func PoolOf(sys *system.System, nodes []string) selector.Pool {
	p := selector.Pool{Nodes: nodes, Eligible: nodes, Roles: map[string][]string{}}
	for i, node := range nodes {
		role := sys.Roles.Of(i)
		if p.Roles[role.Name] = append(p.Roles[role.Name], node); !role.IsExposed() {
			p.Spared = append(p.Spared, node)
		}
	}
	return p
}

// Voters returns the nodes whose majority decides: the voters of the newest committed configuration or, if there is none, the members that the harness knows.
func (s *Stage) Voters(now cluster.Snapshot) []string {
	if c := now.Configuration(); len(c.Members) > 0 {
		return c.IDs(observe.Voter, observe.Leaving)
	}
	members := s.Cluster.Members()
	return s.Nodes(func(e cluster.Endpoint) bool { return e.Votes && slices.Contains(members, e.ID) })
}

// Bind gives nodes a name for later steps.
func (s *Stage) Bind(name string, nodes []string) {
	if s.bound == nil {
		s.bound = map[string][]string{}
	}
	s.bound[name] = nodes
	s.Log.Info("nodes named", "name", name, "nodes", nodes)
}
