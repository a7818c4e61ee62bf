package runner

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/network/lan"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/recording"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// lookPause is the time between two looks at the nodes.
const lookPause = 200 * time.Millisecond

// halfCloseTime is how long a caller that has closed its side of a connection may still be waiting for the reply.
const halfCloseTime = time.Second

// learningTime tells a user how long the services are watched.
const learningTime = "usually for seconds and seldom for more than 2 min"

// steadyState lets a run of services wait for their steady state, before and after the faults. Its methods do nothing if it is nil.
type steadyState struct {
	run      *run
	tracker  *steady.Tracker
	requests *recording.Requests // nil without machines
	network  *lan.LAN            // likewise
	looker   *cluster.Looker     // nil until the cluster has started

	faulted       bool
	betweenRounds bool             // no fault has begun since a checkpoint
	unsure        bool             // see [steady.Record.Unsure]
	lacksRequests bool             // all processes run, but the requests have not come back
	lacksHealth   bool             // a service has not passed its test of readiness
	failures      int              // of all supervised processes, when the steady state had come back
	missing       []string         // see [steady.Record.Missing]
	printed       map[string]int64 // the size of each node's output
}

func newSteadyState(r *run) *steadyState {
	if !r.o.System.Has(system.Services) {
		return nil
	}
	return &steadyState{run: r, tracker: steady.NewTracker(cluster.RolesOf(r.o.System), r.o.Learned.Steady), printed: map[string]int64{}}
}

// follow shows the requests to the tracker.
func (s *steadyState) follow(requests *recording.Requests, network *lan.LAN) {
	if s == nil {
		return
	}
	s.requests = requests
	s.network = network
	var reader testcmd.Reader
	requests.Follow(func(r request.Record) {
		if one, counts := reader.Read(r); counts {
			s.tracker.Note(one)
		}
	})
}

// noteGivenUp shows the tracker the requests that would end only when a hung server closes their connections.
func (s *steadyState) noteGivenUp() {
	if s.requests == nil {
		return
	}
	var reader testcmd.Reader
	for _, r := range s.requests.GivenUp(halfCloseTime) {
		if one, counts := reader.Read(r); counts {
			s.tracker.NoteGivenUp(one)
		}
	}
}

// look shows the nodes to the tracker. It returns the time, and how often supervised processes have failed so far.
func (s *steadyState) look() (now int64, failures int) {
	s.noteGivenUp()
	looks := s.looker.Look()
	now = record.Monotonic()
	s.tracker.See(now, looks)
	for _, look := range looks {
		failures += look.Failures
	}
	return now, failures
}

// await looks at the nodes until a function names nothing more to wait for.
func (s *steadyState) await(ctx context.Context, awaited func(now int64) string) error {
	for logged := ""; ; {
		now, _ := s.look()
		what := awaited(now)
		if what == "" {
			return nil
		}
		if what != logged {
			s.run.stage.Log.Info("waiting for the steady state", "of", what)
			logged = what
		}
		if err := sleep.For(ctx, lookPause); err != nil {
			return err
		}
	}
}

// learn watches the started nodes until each has shown what it does without load.
func (s *steadyState) learn(ctx context.Context) error {
	if s == nil {
		return nil
	}
	defer s.run.watch.doing.Linger("watching the services without load, " + learningTime)()
	s.looker = cluster.NewLooker(s.run.stage.Cluster)
	if err := s.await(ctx, s.tracker.Unsettled); err != nil {
		return err
	}
	s.tracker.BeginLoad(record.Monotonic(), len(s.run.stage.Ledger.Faults()) > 0)
	return s.write()
}

// before ends the learning if a step begins the first fault, or ends a round without any.
func (s *steadyState) before(ctx context.Context, st *plan.Step) error {
	_, begins := st.Action.(stage.Fault)
	if s != nil && begins && s.betweenRounds {
		s.betweenRounds = false
		now, _ := s.look()
		s.tracker.ResumeFaults(now)
	}
	if s == nil || s.faulted || !(begins || isSkip(st) || plan.IsCheckpoint(*st)) {
		return nil
	}
	s.faulted = true
	defer s.run.watch.doing.Linger("watching the services under load before the first fault, " + learningTime)()
	err := s.await(ctx, s.tracker.NotWorking)
	s.tracker.BeginFaults(record.Monotonic())
	return err
}

// awaitReturn waits until the steady state has come back after the faults, and has lasted.
func (s *steadyState) awaitReturn(ctx context.Context, within time.Duration) error {
	if s == nil {
		return nil
	}
	r := s.run
	now, _ := s.look()
	var ended int64
	for _, f := range r.stage.Ledger.Faults() {
		ended = max(ended, f.End())
	}
	s.tracker.EndFaults(now, min(ended, now))
	if !r.plan.Demands(r.o.System, r.plan.Expect.Recovery) { // a supervisor may just be starting a slow service
		within = max(within, 2*r.bestEffort.longestStart, 2*r.stage.Cluster.LongestLateStart())
	}
	err := s.awaitLasting(ctx, within, within)
	for s.mayAwaitTimeout() && r.timeouts.Pending() && ctx.Err() == nil {
		r.timeouts.Step(ctx, "the steady state has not come back: "+strings.Join(s.missing, ", and "))
		err = s.awaitLasting(ctx, lookPause, within)
		isLastChance := !s.mayAwaitTimeout() || !r.timeouts.Pending() // a process has exited in the step, or no step is left
		if err != nil && isLastChance {
			err = s.awaitLasting(ctx, within, within)
		}
	}
	return err
}

// mayAwaitTimeout reports whether the steady state may be missing only because a connection or a lock has yet to time out. Health is
// promised within the time of recovery, unless a start or a health check may be waiting on a forgotten connection.
func (s *steadyState) mayAwaitTimeout() bool {
	return s.lacksRequests || (s.lacksHealth && s.run.forgottenUse().After(s.run.round.began))
}

// awaitLasting waits for the time of "limit". "within" is the time for recovery that an error names.
func (s *steadyState) awaitLasting(ctx context.Context, limit, within time.Duration) error {
	defer s.run.watch.doing.Wait("the steady state to come back", limit)()
	deadline := record.Monotonic() + int64(limit)
	s.missing = nil
	s.lacksRequests = false
	s.lacksHealth = false
	s.unsure = false
	for {
		_, before := s.look()
		if err := s.awaitHealth(ctx, deadline, within); err != nil {
			return err
		}
		var late []steady.Lack
		err := s.await(ctx, func(now int64) string {
			late = s.tracker.Missing(now, s.load())
			if i := slices.IndexFunc(late, func(l steady.Lack) bool { return !l.IsOverdue(now, deadline) }); i >= 0 {
				return late[i].Node
			}
			return ""
		})
		if err != nil {
			return err
		}
		if texts := textsOf(late); len(texts) > 0 {
			s.tracker.Blame(late)
			s.missing = texts
			s.unsure = !slices.ContainsFunc(late, func(l steady.Lack) bool { return !l.Unsure && !l.Slight })
			s.lacksRequests = !slices.ContainsFunc(late, func(l steady.Lack) bool { return l.Began != 0 })
			return stage.TimedOut(context.DeadlineExceeded, "the steady state after all faults ended: "+strings.Join(texts, ", and "), within, stage.MustHappen)
		}
		_, s.failures = s.look()
		if s.failures == before || record.Monotonic() > deadline { // otherwise a new process has yet to show its health
			return nil
		}
	}
}

func (s *steadyState) load() steady.Load {
	switch r := s.run; {
	case r.o.System.Has(system.Clients):
		return steady.SelfChecked
	case r.commands != nil && r.commands.IsDriving():
		return steady.Running
	}
	return steady.Ended
}

// awaitHealth waits until every service passes its test of readiness.
func (s *steadyState) awaitHealth(ctx context.Context, deadline int64, within time.Duration) error {
	const oneTest = 2 * time.Second
	limited, cancel := context.WithTimeout(ctx, max(time.Duration(deadline-record.Monotonic()), min(oneTest, within)))
	defer cancel()
	err := s.run.stage.Cluster.AwaitHealthy(limited)
	if err == nil {
		return nil
	}
	s.missing = []string{"every service to be healthy: " + err.Error()}
	if limited.Err() != nil {
		s.lacksHealth = true
		return stage.TimedOut(limited.Err(), "every service to be healthy after all faults ended: "+err.Error(), within, stage.MustHappen)
	}
	return err
}

// textsOf describes what the system can be blamed for.
func textsOf(lacks []steady.Lack) (texts []string) {
	for _, lack := range lacks {
		if !lack.Slight && !slices.Contains(texts, lack.Text) { // replicas share a lack
			texts = append(texts, lack.Text)
		}
	}
	return texts
}

// confirm looks at the nodes after the last checks. A process that has failed during them must come back once more. If the steady state
// had not come back, it notes what is still missing.
func (s *steadyState) confirm(ctx context.Context, recovered bool) {
	if s == nil || !s.run.healed || ctx.Err() != nil {
		return
	}
	r := s.run
	defer func() { _ = s.write() }() // for Options.Hold; the end of the run writes it again, and reports an error
	if recovered {
		r.note(ctx, plan.FindRecovery, s.awaitAfterRelapse(ctx), r.plan.Expect.Recovery)
		return
	}
	now, _ := s.look()
	if len(s.missing) > 0 {
		s.missing = textsOf(s.tracker.Missing(now, s.load()))
		if len(s.missing) == 0 {
			_ = s.awaitHealth(ctx, now, time.Second) // it notes what is missing
		}
	}
}

// awaitAfterRelapse waits for the steady state once more if a process has failed since it came back.
func (s *steadyState) awaitAfterRelapse(ctx context.Context) error {
	if s == nil {
		return nil
	}
	if _, failures := s.look(); failures <= s.failures {
		return nil
	}
	within := s.run.plan.Expect.Recovery.Or(s.run.o.System.Patience())
	return s.awaitLasting(ctx, within, within)
}

// beginRound says that further faults follow.
func (s *steadyState) beginRound() {
	if s != nil {
		s.betweenRounds = true
		s.tracker.BeginRound()
	}
}

// beginChecks says that the last checks begin.
func (s *steadyState) beginChecks() {
	if s != nil {
		s.notePrinted()
		s.tracker.BeginChecks()
	}
}

// beginSkip says that time is about to be skipped for a last check.
func (s *steadyState) beginSkip() {
	if s != nil {
		s.notePrinted()
		s.tracker.BeginSkip()
	}
}

// beginTry implements [testcmd.Options.BeginTry].
func (s *steadyState) beginTry() {
	if s != nil {
		s.takeCalled() // those were called before the try
		s.tracker.BeginTry(record.Monotonic())
	}
}

// work implements [testcmd.Options.Work]. Of nodes that are no services, it cannot tell.
func (s *steadyState) work() (happened bool, removed int) {
	if s == nil || !s.run.o.System.Machines {
		return true, 0
	}
	s.notePrinted()
	return s.tracker.Work(s.takeCalled())
}

func (s *steadyState) takeCalled() []string {
	if s.network == nil {
		return nil
	}
	return lan.TakeCalled(s.network)
}

// notePrinted tells the tracker which nodes have printed something since the last call.
func (s *steadyState) notePrinted() {
	for _, node := range s.run.stage.Cluster.Nodes() {
		var size int64
		paths, _ := s.run.record.Folder.Outputs(node) // the judge reports errors
		for _, path := range paths {
			if info, err := os.Stat(path); err == nil {
				size += info.Size()
			}
		}
		if size > s.printed[node] {
			s.tracker.NotePrinted(node)
		}
		s.printed[node] = size
	}
}

// write records what the run has shown.
func (s *steadyState) write() error {
	if s == nil || s.looker == nil {
		return nil
	}
	seen := s.tracker.Record(cluster.SkippedTime(s.run.stage.Cluster) > 0)
	seen.Missing = s.missing
	seen.Unsure = s.unsure
	if err := s.run.record.Folder.WriteJSON(runfolder.SteadyFile, seen); err != nil {
		return fmt.Errorf("record the steady state: %w", err)
	}
	return nil
}
