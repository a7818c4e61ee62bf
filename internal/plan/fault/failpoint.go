package fault

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// Failpoint waits until a node makes a certain system call or enters a function, and then crashes the node, or makes the call hang or fail.
type Failpoint struct {
	Of       selector.Selector `yaml:"of"`       // the nodes; the first that reaches the point decides the moment
	Function string            `yaml:"function"` // in place of call and file: a function of the program, such as wal.(*Log).Append
	Call     string            `yaml:"call"`     // write, sync, rename, create, remove, truncate, allocate, map or attributes
	File     string            `yaml:"file"`     // a pattern of paths in the data directory, such as log/*.wal; for a rename, the new name
	After    bool              `yaml:"after"`    // the call takes effect first
	Nth      int               `yaml:"nth"`      // which of a node's matching calls; default 1
	During   string            `yaml:"during"`   // what the nodes are made to do meanwhile: first-start, restart, or an action of the system
	Then     string            `yaml:"then"`     // kill (default), power, stall or error
	Keep     yamlfile.Words    `yaml:"keep"`     // for power: the outcomes from which each node draws one; default: nothing survives
}

func (*Failpoint) Key() string { return check.FaultFailpoint }
func (*Failpoint) Does() string {
	return "crashes a node at one of its system calls or functions, or makes that call hang or fail"
}
func (*Failpoint) Binds() bool          { return true }
func (f *Failpoint) Words() stage.Words { return failpointWords(f.then(), f.Point().String()) }

func (*Failpoint) Proof() []string {
	return []string{stage.EffectHits, stage.EffectExits, stage.EffectBytes}
}

func failpointWords(then, point string) stage.Words {
	at := fmt.Sprintf(" at the failpoint %q", point)
	words := (&Kill{}).Words()
	switch then {
	case check.ThenStall:
		return stage.Words{Began: "% got stuck" + at, During: "% was stuck" + at, Ended: "% was no longer stuck", Harm: 30}
	case check.ThenError:
		return stage.Words{Began: "% got an error" + at, During: "% had got an error" + at, Ended: "% was past its error", Harm: 40}
	case check.FaultPower:
		words = (&Power{}).Words()
	}
	words.Began += at
	return words
}

// Point returns the place at which the failpoint waits.
func (f *Failpoint) Point() runfolder.Point {
	p := runfolder.Point{Call: f.Call, File: f.File}
	if f.Function != "" {
		p = runfolder.FunctionPoint(f.Function)
	}
	p.During = f.During
	return p
}

func (f *Failpoint) then() string  { return cmp.Or(f.Then, check.FaultKill) }
func (f *Failpoint) crashes() bool { return check.Fault{Then: f.then()}.Kills() }

// InFirstStart implements [stage.Early].
func (f *Failpoint) InFirstStart() bool { return f.During == cluster.DuringFirstStart }

// action returns the action of the system that During names; "" if it names none.
func (f *Failpoint) action() string {
	if f.During == cluster.DuringFirstStart || f.During == cluster.DuringRestart {
		return ""
	}
	return f.During
}

func (f *Failpoint) Needs() []system.Ability {
	needs := f.Of.Needs()
	if f.Function == "" || f.crashes() || f.During == cluster.DuringRestart {
		needs = append(needs, system.Disk)
	}
	if f.action() != "" {
		needs = append(needs, system.Can(f.action()))
	}
	return needs
}

func (f *Failpoint) Validate(v stage.Value) {
	v.At("of").Nodes(f.Of)
	if f.Function != "" {
		f.validateFunction(v)
	} else {
		f.validateCall(v)
	}
	yamlfile.OneOf(v.At("then").Value, "effect of a failpoint", f.then(), []string{check.FaultKill, check.FaultPower, check.ThenStall, check.ThenError})
	if f.Nth < 0 {
		v.At("nth").Wrong("must not be negative")
	}
	if f.After && f.Then == check.ThenError {
		v.At("after").Wrong("a call that fails has no effect: remove this key")
	}
	if validateKeep(v.At("keep"), f.Keep); len(f.Keep) > 0 && f.Then != check.FaultPower {
		v.At("keep").Wrong("is only for a power loss: add `then: power`")
	}
	named := func(name string) bool { return name == selector.All || selector.IsNode(name) }
	switch at := v.At("during"); {
	case f.action() != "" && (!system.Can(f.During).IsAction() || !system.IsUpkeep(f.During)):
		at.Wrong("%q: write first-start, restart, or an action of the system that changes neither the leader nor the members", f.During)
	case f.During != cluster.DuringFirstStart:
	case len(v.File.Steps) > 0:
		at.Wrong("the first start comes before all steps: make this step the first")
	case !f.Of.IsFixed() || slices.ContainsFunc(f.Of.Mentions(), func(name string) bool { return !named(name) }):
		v.At("of").Wrong("%q: nodes have no roles before their first start: write nodes such as n1, or all", f.Of)
	case !f.crashes():
		v.At("then").Wrong("a first start can only crash: write kill or power")
	}
}

func (f *Failpoint) validateCall(v stage.Value) {
	yamlfile.OneOf(v.At("call").Value, "call", f.Call, disk.Calls())
	if _, err := path.Match(f.File, ""); err != nil || path.IsAbs(f.File) || path.Clean(f.File) != f.File {
		v.At("file").Wrong(`%q: write a pattern of paths in the data directory, such as "log/*.wal", or "." for the directory itself`, f.File)
	}
}

func (f *Failpoint) Prepare(o *cluster.Options) {
	o.Disks = o.Disks || f.Function == "" || f.Then == check.FaultPower
	if o.Functions = o.Functions || f.Function != ""; f.During != cluster.DuringFirstStart {
		return
	}
	nodes := f.firstNodes(cmp.Or(o.System, &system.System{}), o.Nodes)
	o.FirstCrash = &cluster.FirstCrash{Nodes: nodes, At: f.armed(), Function: f.Function, Draw: f.draw(rand.New(rand.NewPCG(o.Seed, 0)))}
}

// firstNodes returns those that crash in their first start.
func (f *Failpoint) firstNodes(sys *system.System, size int) []string {
	nodes, _ := f.Of.Pick(stage.PoolOf(sys, system.NodeNames(sys, size))) // without nodes, Do says that the point was not reached
	return nodes
}

func (f *Failpoint) armed() disk.Failpoint {
	effects := map[string]disk.Effect{check.ThenStall: disk.Stall, check.ThenError: disk.Fail}
	return disk.Failpoint{Call: f.Call, File: f.File, Nth: f.Nth, After: f.After, Then: cmp.Or(effects[f.Then], disk.Freeze)}
}

// draw is that of [Power]; nil if the power does not fail.
func (f *Failpoint) draw(random *rand.Rand) func() (disk.Outcome, uint64) {
	if f.Then != check.FaultPower {
		return nil
	}
	return (&Power{Keep: f.Keep}).draw(random)
}

// Possible reports whether the node runs or, for a failpoint in a restart, can be restarted.
func (f *Failpoint) Possible(s *stage.Stage, node cluster.Endpoint) bool {
	if !node.Role.HasData() && f.Function == "" {
		return false
	}
	if f.During == cluster.DuringRestart {
		return stage.IsPresent(node) && stage.HasRun(node) && !slices.Contains(s.Ledger.Damaged(), node.ID)
	}
	return stage.IsRunning(node)
}

func (f *Failpoint) EndedBy() stage.Ending {
	if f.crashes() {
		return stage.ByRestart
	}
	return stage.ByHeal
}

// End restarts the nodes after a crash. For the other effects, see [sprung].
func (*Failpoint) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	return endsProcess{}.End(ctx, s, e)
}

func (f *Failpoint) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if f.During == cluster.DuringFirstStart {
		return f.enterFirst(ctx, s, st)
	}
	nodes, err := f.pick(ctx, s, st)
	if err != nil {
		return nil, err
	}
	trap, err := s.Cluster.Failpoints().ArmAt(nodes, f.Function, f.armed())
	if err != nil {
		return nil, err
	}
	waiting, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	if f.During == cluster.DuringRestart {
		err = f.restart(ctx, s, trap, nodes)
	} else if f.action() != "" {
		err = f.act(waiting, s, trap, nodes)
	}
	if err == nil {
		select {
		case <-trap.Done():
		case <-waiting.Done():
		}
	}
	hit := trap.Disarm()
	if hit == nil || f.crashes() {
		defer trap.Release()
	}
	switch {
	case hit != nil && f.crashes():
		return nodes, f.crash(ctx, s, st, nodes, *hit)
	case hit != nil:
		return []string{nodes[hit.Disk]}, sprung{f, trap}.begin(ctx, s, st, nodes, *hit)
	case err != nil:
		return nil, err
	case errors.Is(ctx.Err(), context.Canceled):
		return nil, ctx.Err()
	}
	return nil, f.missed(s, nodes, fmt.Sprintf(" within %v", st.Within))
}

func (f *Failpoint) missed(s *stage.Stage, nodes []string, when string) error {
	if f.Function != "" {
		return f.missedFunction(s, nodes, when)
	}
	text := fmt.Sprintf("%s did not reach the failpoint %q%s; %s lists the points that were passed", f.Of, f.Point(), when, runfolder.PointsFile)
	return &stage.Late{Text: text, MustHappen: stage.MayHappen}
}

// pick returns the nodes to arm. For a restart it kills them, so that only their next processes can reach the point.
func (f *Failpoint) pick(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	nodes, err := s.PickFor(ctx, f, st, f.Of)
	if err != nil {
		return nil, err
	}
	if nodes = those(s, nodes, func(e cluster.Endpoint) bool { return f.Possible(s, e) }); len(nodes) == 0 {
		return nil, fmt.Errorf("%s is not running, so it cannot reach a failpoint", f.Of)
	}
	if up := those(s, nodes, stage.HasProcess); f.During == cluster.DuringRestart && len(up) > 0 {
		s.NoteKills(up)
		err = s.Cluster.Kill(up)
	}
	return nodes, err
}

// those returns the nodes that are candidates.
func those(s *stage.Stage, nodes []string, are stage.Candidates) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return !are(s.Endpoint(n)) })
}

// restart starts the nodes, and waits until they are ready or held. A deadline does not end it, because they would then count as down.
func (f *Failpoint) restart(ctx context.Context, s *stage.Stage, trap *disk.Trap, nodes []string) error {
	starting, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() {
		if errors.Is(ctx.Err(), context.Canceled) {
			cancel()
		}
	})()
	untilHeld, stop := trap.Until(starting)
	defer stop()
	if f.Then == check.ThenError { // the node may get over it
		untilHeld = starting
	}
	if err := s.Restart(untilHeld, nodes); err != nil {
		return errors.Join(err, s.Back(starting, stage.ByRestart, those(s, nodes, stage.IsRunning)))
	}
	return nil
}

// act carries out the action on one node after the other, until the point is reached.
func (f *Failpoint) act(ctx context.Context, s *stage.Stage, trap *disk.Trap, nodes []string) error {
	ctx, cancel := trap.Until(ctx)
	defer cancel()
	for _, n := range nodes {
		if _, err := s.Act(ctx, stage.Request{Action: f.During, Target: n}); ctx.Err() != nil {
			return nil
		} else if err != nil {
			return err
		}
	}
	return nil
}

// crash ends the frozen nodes, even if the context has ended.
func (f *Failpoint) crash(ctx context.Context, s *stage.Stage, st stage.Step, nodes []string, hit disk.Hit) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.System.Patience())
	defer cancel()
	e, err := f.enter(ctx, s, f, st, nodes, nodes[hit.Disk], hit)
	if err != nil {
		return err
	}
	if f.Then == check.FaultPower {
		e.TakeAlong(s, s.SharingPower(nodes))
	}
	losses, err := s.Cluster.Failpoints().Crash(ctx, e.Nodes, f.draw(s.Rand(st)))
	if err == nil {
		e.Dead(ctx, s)
	}
	enterCrash(s, e, losses)
	return err
}

// enterFirst enters the crash that the cluster has been through in its start.
func (f *Failpoint) enterFirst(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	c := s.Cluster.Failpoints().First()
	if c == nil {
		return nil, f.missed(s, f.firstNodes(s.System, len(s.Nodes(stage.HasRun))), "")
	}
	e, err := f.enter(ctx, s, f, st, c.Nodes, c.Nodes[c.Hit.Disk], c.Hit)
	if err != nil {
		return nil, err
	}
	e.Lifted(record.MonotonicAt(c.Ready))
	enterCrash(s, e, c.Losses)
	return c.Nodes, s.Back(ctx, stage.ByRestart, c.Nodes)
}

// enter begins the fault in the ledger, at the time of the hit. "first" is the node that has reached the point.
func (f *Failpoint) enter(ctx context.Context, s *stage.Stage, as stage.Fault, st stage.Step, nodes []string, first string, hit disk.Hit) (*stage.Entry, error) {
	e, err := s.Begin(ctx, as, st, stage.Target{Text: f.Point().String(), Nodes: nodes})
	if err != nil {
		return nil, err
	}
	e.From, e.Then, e.Effect[stage.EffectHits] = record.MonotonicAt(hit.At), f.then(), 1
	when := "before"
	if f.After {
		when = "after"
	}
	e.Tell(s, fmt.Sprintf("%s reached the point just %s %s %s, then: %s", first, when, f.Point().Call, hit.File, f.then()))
	return e, nil
}

func enterCrash(s *stage.Stage, e *stage.Entry, losses map[string]disk.Loss) {
	for node, loss := range losses {
		loss.Unused = false // the crash may have come before the first write
		losses[node] = loss
	}
	e.Effect[stage.EffectExits] = float64(len(e.Nodes))
	enterLosses(s, e, losses)
}

// sprung is a failpoint that has stalled or failed a call in a run.
type sprung struct {
	*Failpoint
	trap *disk.Trap
}

func (f sprung) begin(ctx context.Context, s *stage.Stage, st stage.Step, armed []string, hit disk.Hit) error {
	node := armed[hit.Disk]
	e, err := f.enter(ctx, s, f, st, []string{node}, node, hit)
	if err != nil {
		return err
	}
	e.Spent = f.Then == check.ThenError
	// The hit may have cut short the wait for the other nodes.
	others := those(s, armed, func(e cluster.Endpoint) bool { return e.ID != node && stage.IsDown(e) })
	if f.During != cluster.DuringRestart || len(others) == 0 {
		return nil
	}
	return s.Restart(context.WithoutCancel(ctx), others)
}

// End lets a stalled call go on. It restarts a node that has exited, or that never became ready, unless a later fault keeps it down. After
// an error, a node gets the system's failover time to exit.
func (f sprung) End(ctx context.Context, s *stage.Stage, e *stage.Entry) error {
	f.trap.Release()
	node := e.Nodes[0]
	if f.Then == check.ThenError {
		awaitExits(ctx, s, e.Nodes, f.trap.Disarm().At)
	}
	keepsDown := func(other *stage.Entry) bool { return other.From > e.From && slices.Contains(other.Down, node) }
	if !stage.IsDown(s.Endpoint(node)) || slices.ContainsFunc(s.Ledger.EndedBy(stage.ByRestart), keepsDown) {
		return nil
	}
	return s.Restart(ctx, e.Nodes)
}

func (*Failpoint) Moves() []stage.Move {
	disk, power := []system.Ability{system.Disk, system.Data}, check.FaultPower // a power loss shows the points of a restart
	return append([]stage.Move{
		{Weight: 6, Draw: crashAtPoint, Needs: disk, Companion: power, OnDisk: true, AtPoint: true, Halts: true, Forgets: true},
		{Weight: 3, Draw: failAtPoint, Needs: disk, Companion: power, OnDisk: true, AtPoint: true, BreaksDisk: true},
	}, functionMoves()...)
}

// crashAtPoint kills nodes or cuts their power at a call.
func crashAtPoint(e *stage.Episode) {
	f := drawPoint(e, func(p stage.Point) bool {
		return p.During != cluster.DuringFirstStart || !e.CrashedFirst && !e.System.NeedsMajority
	})
	if f == nil {
		drawPower(e)
		return
	}
	if e.Chance(0.6) {
		f.Then, f.Keep = "power", drawKeep(e)
	}
	if f.During != cluster.DuringFirstStart {
		f.StartIn(e)
		return
	}
	first := stage.OneOf(e.Dice, "n1", selector.All)
	if len(e.Among) > 0 {
		first = stage.OneOf(e.Dice, e.Among...)
	} else if !slices.Contains(system.NodeNames(e.System, e.System.Nodes), first) {
		first = e.Narrow(selector.All)
	}
	f.Of = selector.Of(first)
	e.AddFirst(f)
	e.Bound = ""
}

// failAtPoint makes a single call hang or fail.
func failAtPoint(e *stage.Episode) {
	onlySyncs := e.Chance(0.6)
	f := drawPoint(e, func(p stage.Point) bool {
		return p.During != cluster.DuringFirstStart && p.During != cluster.DuringRestart && (p.Call == "sync" || !onlySyncs)
	})
	if f == nil {
		if !slices.Contains(e.Without, check.FaultDisk) {
			slowDisk(e)
		}
		return
	}
	if f.Then = stage.OneOf(e.Dice, "stall", "error"); f.Call == "sync" && !e.System.Has(system.SurvivesFailedSync) {
		f.Then = "stall"
	} else if f.Then == "error" {
		f.After, e.Errs, e.FailsCalls = false, true, true
	}
	f.StartIn(e)
}

// StartIn starts the failpoint in an episode, with the time that nodes need to reach it.
func (f *Failpoint) StartIn(e *stage.Episode) {
	if e.Within = e.Times(1.5) + 500*time.Millisecond; f.During != "" {
		e.Within += time.Second
	}
	e.Start(f)
}

// drawPoint aims a failpoint at the least worn of three points. It returns nil if none fits.
func drawPoint(e *stage.Episode, fits func(stage.Point) bool) *Failpoint {
	// A restart waits until its nodes are ready, and many are not without a majority.
	blocks := e.Overlaps && !stage.StartsAlone(e.System)
	possible := slices.DeleteFunc(slices.Clone(e.Points), func(p stage.Point) bool {
		if (e.Unlike || len(p.Services) > 0) && len(stage.Exposed(e.System, p.Services)) == 0 {
			return true
		}
		starts := p.During == cluster.DuringFirstStart || p.During == cluster.DuringRestart
		return !fits(p) || blocks && p.During == cluster.DuringRestart || p.During != "" && !starts && !slices.Contains(e.System.Upkeep(), p.During)
	})
	if len(possible) == 0 {
		return nil
	}
	p := stage.OneOf(e.Dice, possible...)
	for range 2 {
		if other := stage.OneOf(e.Dice, possible...); worn(e, other) < worn(e, p) {
			p = other
		}
	}
	e.Among = stage.Exposed(e.System, p.Services)
	f := &Failpoint{Of: selector.Of(e.Aim()), Call: p.Call, File: p.File, During: p.During, After: e.Chance(0.5)}
	if p.During == "" && (p.Call == "write" || p.Call == "sync") { // other points seldom come twice
		f.Nth = stage.OneOf(e.Dice, 0, 0, 0, 2, 3)
	}
	return f
}

// worn says how little news a point promises. A call that nodes make all the time tells little more during an action.
func worn(e *stage.Episode, p stage.Point) int {
	usual := func(other stage.Point) bool {
		return other.Call == p.Call && other.File == p.File && other.During == ""
	}
	if p.During != "" && p.During != cluster.DuringRestart && slices.ContainsFunc(e.Points, usual) {
		return p.Tried + 2
	}
	return p.Tried
}
