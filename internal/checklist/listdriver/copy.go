package listdriver

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/checklist/listplan"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/plan/step"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// mostSteps retires a copy, because each verdict reads its whole record.
const mostSteps = 300

// mostBytes ends a round before the plan gets too large to be read.
const mostBytes = 200 << 10

// quickTime is how long the attempts may take that a copy gets at once. Each look at its record costs about as much as a quick one.
const quickTime = 6 * time.Second

// Look is what a copy has recorded so far.
type Look struct {
	Faults   []check.Fault
	Attempts []attempt.Judged

	// These are set only after the checks of a round.
	Result       runfolder.Result
	Source       survey.Source
	ChecksWrite  bool // a final check has changed data, so no round can follow it
	HasAllChecks bool // its checkpoints leave no final check out
}

// Copy is one running system.
type Copy struct {
	// Number is that of its run, for the journal. The caller sets it.
	Number int

	d        *Driver
	plan     *plan.Plan
	template string // see [listed.Fault]
	onlyTest string

	round      []*try // since the last checkpoint
	rounds     int    // that have passed
	tries      int
	bytes      int  // of the steps that grow has added
	isAlone    bool // it has one suspect, and gets nothing else
	isOfPart   bool // its round has suspects, and gets nothing else
	isChecking bool
	isRetiring bool // this round is its last
	hadNewBug  bool // a test has got a wrong result that the user does not know
}

// try is a task on a copy.
type try struct {
	listed.Fault
	Step      string      // the name of the step that makes its fault
	Site      listed.Site // empty if it is no attempt
	Test      string      // see [listed.Pick]
	Nth       int         // likewise
	IsPatient bool        // its request has not come before

	copy   *Copy
	task   *task
	judged *attempt.Judged // nil: it is no attempt, or has not ended
	// isHandedOn means that its round no longer decides its result, because it has had a wrong result.
	isHandedOn bool
}

// awaitsChecksOfKnown reports whether the try has had a wrong result that the user knows, and its round has not ended.
func (one *try) awaitsChecksOfKnown() bool {
	return one.task.phase == wrongButKnown && one.task.lastTry == one
}

// canCheckRounds reports whether a checkpoint can make all checks, as far as the system's file shows.
func canCheckRounds(sys *system.System) bool {
	return !sys.Has(system.Clients) && !sys.Tests.Destructive && len(sys.MetricRules(sys.Nodes)) == 0
}

// Adopt returns the copy for a run that has had no fault, and waits for its steps.
func (d *Driver) Adopt(p *plan.Plan) *Copy {
	c := &Copy{d: d, plan: p}
	d.copies = append(d.copies, c)
	return c
}

// Begin returns a new copy with its first faults; nil if there is no work for one.
func (d *Driver) Begin(terms Terms) (*Copy, error) {
	tasks := d.forNewCopy(terms)
	if len(tasks) == 0 {
		return nil, nil
	}
	c := &Copy{d: d, template: tasks[0].entry.Template, isAlone: len(tasks) == 1 && tasks[0].isSuspect()}
	if t := tasks[0]; c.isAlone && d.isNewlyWrong(t) && t.tries == 0 {
		c.onlyTest = t.Test
	}
	p, err := d.planOf(c.take(tasks), terms.Timing)
	c.plan = p
	d.copies = append(d.copies, c)
	d.starts++
	return c, err
}

// planOf returns the plan of a new system. A wrong result needs nothing of the steady state, so its plan does not wait to learn that.
func (d *Driver) planOf(tries []*try, timing Timing) (*plan.Plan, error) {
	const calmTime = 1500 * time.Millisecond
	steps := d.stepsOf(tries, timing)
	switch {
	case tries[0].Kind == listed.Migration:
		steps = slices.Insert(steps, 1, Calm(calmTime)...)
	case tries[0].Test != "" && !tries[0].task.isSuspect(): // the first runs of a long suite have lasted long enough
	case !d.isNewlyWrong(tries[0].task):
		steps = append(Calm(calmTime), steps...)
	}
	p, err := listplan.Around(d.o.Repertoire, steps, tries[0].Template)
	if err == nil && tries[0].NeedsOneClient {
		p.Load.Clients = 1
	}
	return p, err
}

func (d *Driver) stepsOf(tries []*try, timing Timing) (steps []plan.Step) {
	for _, one := range tries {
		steps = append(steps, one.Steps(d.o.Repertoire.System, timing)...)
	}
	return steps
}

// take adds some tasks to the round.
func (c *Copy) take(tasks []*task) []*try {
	for _, t := range tasks {
		t.phase = running
		if t.entry.Kind == listed.Series && c.d.isSoonerInSuite(t.entry.Fault) {
			t.needsSuite = true
		}
		c.tries++
		one := &try{Fault: t.fault(), copy: c, task: t, Step: fmt.Sprint(t.entry.Kind, "-", c.tries), Site: t.Site, IsPatient: t.tries > 0}
		pick := t.pick()
		one.Test = pick.Test
		one.Nth = pick.Nth
		if pick.IsOnly && t.tries > 0 { // a job may have fallen within that call only by chance
			one.Site.Call = ""
		}
		t.lastTry = one
		c.round = append(c.round, one)
		c.isRetiring = c.isRetiring || one.EndsRun()
	}
	c.isOfPart = tasks[0].isSuspect()
	return c.round[len(c.round)-len(tasks):]
}

// isSoonerInSuite reports whether a short suite makes the request of a series more often than a test that ends at its first hit.
func (d *Driver) isSoonerInSuite(series listed.Fault) bool {
	isShort := d.o.TestsPerSuite < leastOfSeries
	return isShort && series.PerPass > d.o.TestsPerSuite
}

// takeSeveral is take, but goes on with further tasks while all are quick, up to quickTime.
func (c *Copy) takeSeveral(tasks []*task, terms Terms) []*try {
	from := len(c.round)
	c.take(tasks)
	for c.round[len(c.round)-1].task.isQuick() {
		last := c.round[len(c.round)-1].task
		last.phase = passedOn // on this copy, the next task of its fault keeps the order
		next := c.following(tasksOf(c.round), terms)
		last.phase = running
		if len(next) == 0 || !next[0].isQuick() || totalCost(append(tasksOf(c.round[from:]), next[0]), terms.Timing) > quickTime {
			break
		}
		if next[0].entry == last.entry {
			last.phase = passedOn
		}
		c.take(next)
	}
	return c.round[from:]
}

// Plan returns the steps so far.
func (c *Copy) Plan() *plan.Plan { return c.plan }

// IsAlone reports whether any failure settles all that the copy is for.
func (c *Copy) IsAlone() bool { return c.isAlone }

// OnlyTest returns the test that is enough for a new copy; "": it needs the suite. If a wrong result stays away, its next try has all.
func (c *Copy) OnlyTest() string { return c.onlyTest }

// OnlyWarns reports whether no fault of the copy can fail.
func (c *Copy) OnlyWarns() bool { return len(c.round) > 0 && c.round[0].OnlyWarns }

// NeedsCheckpoint reports whether faults have been made that would be lost without the checks of their round. Suspects do not count.
func (c *Copy) NeedsCheckpoint() bool {
	return !c.isOfPart && slices.ContainsFunc(c.round, func(one *try) bool { return one.task.awaitsCheckpoint() })
}

// IsChecking reports whether the next look comes after the checks of a round.
func (c *Copy) IsChecking() bool { return c.isChecking }

// SearchBegan returns when the failure was found that a new copy searches for; zero: there is none.
func (c *Copy) SearchBegan() time.Time {
	t := c.round[0].task
	if !c.isOfPart || t.wrong != nil || !t.isSoughtForFailure() {
		return time.Time{}
	}
	return t.search.since
}

func (c *Copy) isInLastRound() bool {
	isLong := c.bytes > mostBytes || len(c.plan.Timeline) > mostSteps*max(1, c.d.o.TestsPerSuite/4)
	return c.isRetiring || c.isAlone || c.d.hasOneRound || isLong
}

// Continue is called when the copy has carried out its steps. It returns the plan with more, or unchanged for the checks of the round, or nil.
// The last round of a copy is left to End.
func (c *Copy) Continue(look Look, terms Terms) (*plan.Plan, error) {
	defer c.d.update()
	if c.isChecking {
		return c.afterChecks(look, terms)
	}
	c.readAttempts(look)
	if c.mustMakeRoom(terms) {
		c.isRetiring = true
		return nil, nil
	}
	takesMore := !c.isOfPart && !c.isStuck() && c.bytes <= mostBytes
	if next := c.following(tasksOf(c.round), terms); len(next) > 0 && takesMore {
		return c.grow(c.d.stepsOf(c.takeSeveral(next, terms), terms.Timing))
	}
	if c.isInLastRound() || len(c.following(nil, terms)) == 0 {
		c.isRetiring = true
		return nil, nil
	}
	c.isChecking = true
	return c.plan, nil
}

// mustMakeRoom reports whether a suspect waits for a new system, and no other copy is about to end.
func (c *Copy) mustMakeRoom(terms Terms) bool {
	isEnding := func(other *Copy) bool { return other != c && (other.isRetiring || other.isOfPart) }
	return len(c.d.copies) >= c.d.o.Copies && len(c.d.nextPart(terms, true)) == 1 && !slices.ContainsFunc(c.d.copies, isEnding)
}

func (c *Copy) isStuck() bool { return slices.ContainsFunc(c.round, (*try).isStuck) }

// provesNothing reports whether its attempt has ended without a hit, or without a verdict.
func (one *try) provesNothing() bool {
	return one.judged != nil && (one.judged.Outcome == attempt.Missed || one.judged.Outcome == attempt.Undecided)
}

func (one *try) isStuck() bool { return one.judged != nil && one.judged.IsStuck }

func (c *Copy) afterChecks(look Look, terms Terms) (*plan.Plan, error) {
	c.isChecking = false
	c.d.hasOneRound = c.d.hasOneRound || !look.HasAllChecks
	r := c.roundOf(look)
	next := c.following(nil, terms)
	if c.d.hasOneRound || len(next) == 0 || !r.isClean() {
		c.isRetiring = true
		return nil, nil
	}
	r.concludeKnown()
	if err := r.survive(); err != nil {
		return nil, err
	}
	c.addFollowUps(look)
	c.round = nil
	c.rounds++
	steps := c.d.stepsOf(c.take(next), terms.Timing)
	if err := c.d.closeSearches(false); err != nil {
		return nil, err
	}
	return c.grow(append([]plan.Step{{Name: fmt.Sprint("checkpoint-", c.rounds), Action: step.NewCheckpoint()}}, steps...))
}

func (c *Copy) addFollowUps(look Look) {
	c.d.Add(listed.Under(c.template, survey.FollowUps(look.Source, c.d.faults(), look.Faults))...)
}

// grow checks only the new steps, because that is slow for a long plan. They all have names, and refer to no earlier one.
func (c *Copy) grow(steps []plan.Step) (*plan.Plan, error) {
	grown := *c.plan
	grown.Timeline = steps
	checked, err := grown.Checked()
	if err != nil {
		return nil, err
	}
	text, err := (&plan.Plan{Timeline: steps}).Marshal()
	c.bytes += len(text)
	grown.Timeline = slices.Concat(c.plan.Timeline, checked.Timeline)
	c.plan = &grown
	return c.plan, err
}

// readAttempts acts on those that have ended since the last look.
func (c *Copy) readAttempts(look Look) {
	for _, one := range c.round {
		if one.judged != nil {
			continue
		}
		t := one.task
		t.endSteps(slices.ContainsFunc(look.Faults, one.IsMadeBy))
		at := slices.IndexFunc(look.Attempts, func(a attempt.Judged) bool { return a.Step == one.Step })
		if at < 0 {
			continue
		}
		one.judged = &look.Attempts[at]
		t.note(*one.judged)
		if c.d.hasFailed(one) && !c.isAlone {
			c.handOn(one, look.Faults)
		}
	}
}

// handOn takes an attempt with a wrong result. It waits if another one of its fault has one, so that only the first is confirmed.
// One that the user knows only waits for the checks of its round.
func (c *Copy) handOn(one *try, faults []check.Fault) {
	t := one.task
	one.isHandedOn = true
	if slices.ContainsFunc(t.entry.tasks, func(other *task) bool { return other != t && other.isUnconfirmed() }) && !t.isSuspect() {
		c.d.decide(t, waitsForOtherSite())
		return
	}
	symptom := c.d.symptomOf(one, faults)
	isKnown := c.d.o.IsKnown(symptom)
	c.hadNewBug = c.hadNewBug || !isKnown
	if isKnown && !t.isSuspect() {
		t.known = &symptom
		c.d.decide(t, knownWrongResult(symptom))
		return
	}
	c.d.suspectWrong(t, symptom)
}

func (d *Driver) hasFailed(one *try) bool {
	return one.judged != nil && !one.OnlyWarns && judge.Fails(*one.judged, d.o.Repertoire.System.Promises)
}

// note takes the evidence of an attempt.
func (t *task) note(a attempt.Judged) {
	t.Evidence = a.Run.Evidence
	t.Test = a.Test
	t.TimedOut = a.Run.TimedOut
	t.Tests = a.OfTests()
	t.Seconds = time.Duration(a.To - a.From).Round(time.Millisecond).Seconds()
	t.addRepeats()
}

// Abandon says that the copy has ended without a verdict on its last round.
func (c *Copy) Abandon() {
	c.leave()
	isDecided := func(one *try) bool { return one.isHandedOn && !one.awaitsChecksOfKnown() }
	c.d.drop(slices.DeleteFunc(slices.Clone(c.round), isDecided), runAbandoned())
}

func (c *Copy) leave() {
	c.d.copies = slices.DeleteFunc(c.d.copies, func(other *Copy) bool { return other == c })
}

func tasksOf(tries []*try) (all []*task) {
	for _, one := range tries {
		all = append(all, one.task)
	}
	return all
}
