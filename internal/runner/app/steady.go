package app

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

// Steady lets a run of services wait for their steady state, before and after the faults. Its methods do nothing if it is nil.
type Steady struct {
	on        Setting
	settling  *Settling
	isDriving func() bool // nil until there are test commands
	tracker   *steady.Tracker
	requests  Requests        // nil without machines
	network   *lan.LAN        // likewise
	looker    *cluster.Looker // nil until the cluster has started

	faulted       bool
	deadline      int64 // when the time for recovery has ended or will end
	warnings      []steady.Warning
	unnoticed     string        // see [steady.Record.Unnoticed]
	unnoticedThen string        // likewise, when the time for recovery ran out
	gaveUp        steady.Notice // see [steady.Record.GaveUp]
	dead          deadConnections
	unsure        bool             // see [steady.Record.Unsure]
	lacksRequests bool             // all processes run, but the requests have not come back
	lacksHealth   bool             // a service has not passed its test of readiness
	failures      int              // of all supervised processes, when the steady state had come back
	missing       []string         // see [steady.Record.Missing]
	printed       map[string]int64 // the size of each node's output
}

// NewSteady returns nil if the nodes are no services. "known" is what earlier runs have shown.
func NewSteady(on Setting, settling *Settling, known steady.State) *Steady {
	sys := on.Stage.System
	if !sys.Has(system.Services) {
		return nil
	}
	return &Steady{on: on, settling: settling, tracker: steady.NewTracker(cluster.RolesOf(sys), known), printed: map[string]int64{}}
}

// Follow shows the requests to the tracker.
func (s *Steady) Follow(requests Requests, network *lan.LAN) {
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
		s.dead.note(r)
	})
}

// noteGivenUp shows the tracker the requests that would end only when a hung server closes their connections.
func (s *Steady) noteGivenUp() {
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

// noteOpen shows the tracker the requests for which the load still waits.
func (s *Steady) noteOpen(now int64) {
	if s.requests == nil || !s.faulted {
		return
	}
	var open []steady.Request
	for _, r := range s.requests.OfClients(0) {
		if r.IsAwaited() && !r.MayBeStream() {
			open = append(open, steady.Request{From: r.From, To: r.To, Name: r.Name, Took: time.Duration(now - r.Sent)})
		}
	}
	s.tracker.NoteOpen(now, open)
}

// look shows the nodes to the tracker. It returns the time, and how often supervised processes have failed so far.
func (s *Steady) look() (now int64, failures int) {
	s.noteGivenUp()
	looks := s.looker.Look()
	now = record.Monotonic()
	s.tracker.See(now, looks)
	s.noteOpen(now)
	for _, look := range looks {
		failures += look.Failures
	}
	return now, failures
}

// await looks at the nodes until a function names nothing more to wait for.
func (s *Steady) await(ctx context.Context, awaited func(now int64) string) error {
	for logged := ""; ; {
		now, _ := s.look()
		what := awaited(now)
		if what == "" {
			return nil
		}
		if what != logged {
			s.on.Stage.Log.Info("waiting for the steady state", "of", what)
			logged = what
		}
		if err := sleep.For(ctx, lookPause); err != nil {
			return err
		}
	}
}

// Learn watches the started nodes until each has shown what it does without load.
func (s *Steady) Learn(ctx context.Context) error {
	if s == nil {
		return nil
	}
	defer s.on.Doing.Linger("observing the services without load, " + learningTime)()
	s.looker = cluster.NewLooker(s.on.Stage.Cluster)
	if err := s.await(ctx, s.tracker.Unsettled); err != nil {
		return err
	}
	s.tracker.BeginLoad(record.Monotonic(), s.kindOfLoad(), len(s.on.Stage.Ledger.Faults()) > 0)
	return s.Write()
}

// Before ends the learning if a step begins the first fault, ends a round without any, or replaces the load with single tests.
func (s *Steady) Before(ctx context.Context, st *plan.Step) error {
	_, begins := st.Action.(stage.Fault)
	if s != nil && begins && s.faulted {
		now, _ := s.look()
		s.tracker.NoteFault(now)
	}
	if s == nil || s.faulted || !(begins || IsSkip(st) || plan.IsCheckpoint(*st) || plan.RunsEachTest(st)) {
		return nil
	}
	if s.hasAwaitBehind(st) {
		if err := s.awaitRegular(ctx); err != nil {
			return err
		}
	}
	s.faulted = true
	defer s.on.Doing.Linger("observing the services under load before the first fault, " + learningTime)()
	err := s.await(ctx, s.tracker.NotWorking)
	s.tracker.BeginFaults(record.Monotonic())
	s.tracker.NoteFault(record.Monotonic())
	return err
}

// AwaitReturn waits until the steady state has come back after the faults, and has lasted. "longestStart" is that of any node so far.
func (s *Steady) AwaitReturn(ctx context.Context, within, longestStart time.Duration, timeouts testcmd.Timeouts) error {
	if s == nil {
		return nil
	}
	defer s.dead.endWait()
	now, _ := s.look()
	var ended int64
	for _, f := range s.on.Stage.Ledger.Faults() {
		ended = max(ended, f.End())
	}
	s.tracker.EndFaults(now, min(ended, now))
	if !s.on.Plan.Demands(s.on.Stage.System, s.on.Plan.Expect.Recovery) { // a supervisor may just be starting a slow service
		within = max(within, 2*longestStart, 2*s.on.Stage.Cluster.LongestLateStart())
	}
	err := s.awaitLasting(ctx, within, within)
	for s.mayAwaitTimeout() && timeouts.Pending() && ctx.Err() == nil {
		timeouts.Step(ctx, "the steady state has not come back: "+strings.Join(s.missing, ", and "))
		err = s.awaitLasting(ctx, lookPause, within)
		isLastChance := !s.mayAwaitTimeout() || !timeouts.Pending() // a process has exited in the step, or no step is left
		if err != nil && isLastChance {
			err = s.awaitLasting(ctx, within, within)
		}
	}
	return err
}

// mayAwaitTimeout reports whether the steady state may be missing only because a connection or a lock has yet to time out. Health is
// promised within the time of recovery, unless a start or a health check may be waiting on a forgotten connection.
func (s *Steady) mayAwaitTimeout() bool {
	return s.lacksRequests || (s.lacksHealth && s.settling.forgottenUse().After(s.settling.roundBegan))
}

// awaitLasting waits for the time of "limit". "within" is the time for recovery that an error names.
func (s *Steady) awaitLasting(ctx context.Context, limit, within time.Duration) error {
	defer s.on.Doing.Wait("the steady state to come back", within)()
	deadline := record.Monotonic() + int64(limit)
	s.deadline = deadline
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
			late = s.tracker.Missing(now, deadline, s.load())
			isLost := slices.ContainsFunc(late, func(l steady.Lack) bool { return l.IsFailure() && !l.IsAwaited })
			if i := slices.IndexFunc(late, func(l steady.Lack) bool { return l.IsAwaited && (l.IsFailure() || !isLost) }); i >= 0 {
				return late[i].Node
			}
			return ""
		})
		if err != nil {
			return err
		}
		if err := s.blame(late, within); err != nil {
			return err
		}
		_, s.failures = s.look()
		if s.failures == before || record.Monotonic() > deadline { // otherwise a new process has yet to show its health
			return nil
		}
	}
}

// blame returns an error if the system can be blamed for some lacks.
func (s *Steady) blame(late []steady.Lack, within time.Duration) error {
	late = slices.DeleteFunc(slices.Clone(late), func(l steady.Lack) bool { return !l.IsFailure() })
	if len(late) == 0 {
		return nil
	}
	s.tracker.Blame(late)
	s.missing = textsOf(late)
	s.unnoticedThen = s.dead.unnoticed(s.on)
	s.unsure = !slices.ContainsFunc(late, func(l steady.Lack) bool { return !l.Unsure })
	s.lacksRequests = !slices.ContainsFunc(late, func(l steady.Lack) bool { return l.OfProcess })
	return stage.TimedOut(context.DeadlineExceeded, "the steady state after all faults ended: "+strings.Join(s.missing, ", and "), within, stage.MustHappen)
}

func (s *Steady) kindOfLoad() steady.Load {
	switch sys := s.on.Stage.System; {
	case sys.Has(system.Clients):
		return steady.SelfChecked
	case system.HasSuite(sys):
		return steady.Suite
	}
	return steady.Drivers
}

func (s *Steady) load() steady.Load {
	kind := s.kindOfLoad()
	if kind != steady.SelfChecked && (s.isDriving == nil || !s.isDriving()) {
		return steady.Ended
	}
	return kind
}

// notePass says that the load has been through all that it does once more.
func (s *Steady) notePass() {
	if s != nil {
		s.tracker.NotePass(record.Monotonic())
	}
}

// awaitHealth waits until every service passes its test of readiness.
func (s *Steady) awaitHealth(ctx context.Context, deadline int64, within time.Duration) error {
	const oneTest = 2 * time.Second
	limited, cancel := context.WithTimeout(ctx, max(time.Duration(deadline-record.Monotonic()), min(oneTest, within)))
	defer cancel()
	err := s.on.Stage.Cluster.AwaitHealthy(limited)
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

// textsOf describes the first failure of each node.
func textsOf(lacks []steady.Lack) (texts []string) {
	var nodes []string
	for _, lack := range lacks {
		if lack.IsFailure() && !slices.Contains(nodes, lack.Node) {
			nodes = append(nodes, lack.Node)
			texts = append(texts, lack.Text)
		}
	}
	return texts
}

// NoteStillMissing looks at the nodes after the last checks, if the steady state had not come back.
func (s *Steady) NoteStillMissing(ctx context.Context) {
	if s == nil {
		return
	}
	s.awaitCatchingUp(ctx)
	now, _ := s.look()
	if s.lacksRequests || s.lacksHealth { // no connection explains a process that does not last
		s.noteDeadConnections()
	}
	if len(s.missing) > 0 {
		s.missing = textsOf(s.tracker.Missing(now, s.deadline, s.load()))
		if len(s.missing) == 0 {
			_ = s.awaitHealth(ctx, now, time.Second) // it notes what is missing
		}
	}
}

func (s *Steady) noteDeadConnections() {
	s.unnoticed = s.dead.unnoticed(s.on)
	s.gaveUp = s.dead.lateNotice(s.on)
}

// awaitCatchingUp gives a caller that has just noticed a dead connection its time. The last checks may pass before it polls again.
func (s *Steady) awaitCatchingUp(ctx context.Context) {
	defer s.on.Doing.Wait("the steady state to come back after a dead connection", s.on.recovery())()
	_ = s.await(ctx, func(now int64) string { // the caller looks at ctx
		lacks := s.tracker.Missing(now, s.deadline, s.load())
		i := slices.IndexFunc(lacks, func(l steady.Lack) bool { return l.Text != "" })
		if i < 0 || !s.wasCatchingUp(time.Now()) {
			return ""
		}
		return lacks[i].Node
	})
}

func (s *Steady) wasCatchingUp(when time.Time) bool {
	return s != nil && s.dead.wasCatchingUp(s.on, when)
}

// AwaitAfterRelapse ends a round. It waits for the steady state once more if a process has failed since that came back.
func (s *Steady) AwaitAfterRelapse(ctx context.Context) error {
	if s == nil {
		return nil
	}
	within := s.on.recovery()
	if _, failures := s.look(); failures > s.failures {
		if err := s.awaitLasting(ctx, within, within); err != nil {
			return err
		}
	}
	s.noteDeadConnections()
	now, _ := s.look()
	lacks := s.tracker.Missing(now, s.deadline, s.load())
	s.warnings = append(s.warnings, s.tracker.Warn(now, lacks)...)
	// Only the passes of a long suite in the last checks show that some of its work is no longer done.
	return s.blame(slices.DeleteFunc(lacks, func(l steady.Lack) bool { return !l.OfWork || l.IsAwaited }), within)
}

// BeginRound says that further faults follow.
func (s *Steady) BeginRound() {
	if s != nil {
		s.dead.beginRound(s.on)
		s.tracker.BeginRound(record.Monotonic())
	}
}

// beginChecks says that the last checks begin.
func (s *Steady) beginChecks() {
	if s != nil {
		s.notePrinted()
		s.tracker.BeginChecks()
	}
}

// beginSkip says that time is about to be skipped for a last check.
func (s *Steady) beginSkip() {
	if s != nil {
		s.notePrinted()
		s.tracker.BeginSkip()
	}
}

// beginTry implements [testcmd.Options.BeginTry].
func (s *Steady) beginTry() {
	if s != nil {
		s.takeCalled() // those were called before the try
		s.tracker.BeginTry(record.Monotonic())
	}
}

// work implements [testcmd.Options.Work]. Of nodes that are no services, it cannot tell.
func (s *Steady) work() (happened bool, removed int) {
	if s == nil || !s.on.Stage.System.Machines {
		return true, 0
	}
	s.notePrinted()
	return s.tracker.Work(s.takeCalled())
}

func (s *Steady) takeCalled() []string {
	if s.network == nil {
		return nil
	}
	return lan.TakeCalled(s.network)
}

// notePrinted tells the tracker which nodes have printed something since the last call.
func (s *Steady) notePrinted() {
	for _, node := range s.on.Stage.Cluster.Nodes() {
		var size int64
		paths, _ := s.on.Stage.Folder.Outputs(node) // the judge reports errors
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

// Write records what the run has shown.
func (s *Steady) Write() error {
	if s == nil || s.looker == nil {
		return nil
	}
	seen := s.tracker.Record(cluster.SkippedTime(s.on.Stage.Cluster) > 0)
	seen.Missing = s.missing
	seen.Unsure = s.unsure
	seen.Warnings = s.warnings
	seen.Unnoticed = s.unnoticed
	seen.GaveUp = s.gaveUp
	if s.lacksRequests && len(s.missing) == 0 {
		seen.NoticedLate = s.unnoticedThen
	}
	if err := s.on.Stage.Folder.WriteJSON(runfolder.SteadyFile, seen); err != nil {
		return fmt.Errorf("record the steady state: %w", err)
	}
	return nil
}
