package findings

import (
	"context"
	"regexp"
	"slices"
	"sync"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// Options of a keeper.
type Options struct {
	Folder    *campaignfolder.Folder
	Trials    *trial.Trials    // makes every run
	Known     []*regexp.Regexp // findings that match one are counted, and nothing else
	ShrinkFor time.Duration    // for all that follows one finding: see allowance.go
	Parallel  int
	Control   bool      // each failure gets control runs before it is shrunk
	First     bool      // only the first failure matters
	Stop      time.Time // when the runs that are still under way are cancelled; zero: never

	// Report writes the report of a run that has been moved to dir. "again" is the command that repeats it. It returns the run in
	// one sentence.
	Report func(dir, again string) (string, error)
	// Command stands in front of a scenario's path in the command that runs it.
	Command string
	// Found is called with each failure that has a new cause, before it is shrunk, with each that shrinking has set apart, and with
	// each new doubt that recurs.
	Found func(campaignfolder.Failure)
}

// Campaign makes the runs that show the failures. Its lock guards the keeper, too.
type Campaign interface {
	sync.Locker
	Follow(name string) (report func(stage.Progress), done func())
	HasCostlyStarts() bool
	HasStarted() bool
	AimOf(*request.Hit) request.Aim
}

// MaxCauses is how many failures with different causes are kept and shrunk. Further ones are only counted.
const MaxCauses = 20

// Progress is what a keeper is doing.
type Progress struct {
	Failures    int           // with different causes
	Controlling string        // the cause of the failure whose control runs are under way; "": none
	Shrinking   string        // the cause of the failure that is being shrunk; "": none
	Faults      int           // of its smallest plan so far
	Measuring   bool          // runs of that plan count how often it fails
	Allowed     time.Duration // what is left of the time for the control runs and the shrinking of that failure; 0: it has no limit
}

// Keeper has the failures of a folder.
type Keeper struct {
	// IsMoot means that the system fails without any fault.
	IsMoot bool
	// WantsFault means that the user asks which fault is to blame. A failure that cannot add to the answer is left as it is.
	WantsFault bool
	// IsProven reports whether other runs have shown that a failure needs its fault, and no instrument.
	IsProven func(campaignfolder.Failure) bool
	// MayWait reports whether control runs and shrinking are put off, so that other runs go on. Their allowance begins afterwards.
	MayWait func() bool

	o        Options
	campaign Campaign
	system   *system.System
	known    campaignfolder.Known

	progress    Progress
	failures    []campaignfolder.Failure
	doubted     []string     // the causes of the doubts that have recurred
	unexplained *unexplained // it waits to be shrunk

	foundAt      time.Time            // when a finding made the search pause; zero while it goes on
	printedAt    map[string]time.Time // of the failures that this call has found, by their cause
	allowed      string               // the cause of the failure that had the last allowance
	allowedUntil time.Time
	hasWaited    bool // see MayWait
}

// Open returns a keeper with the failures that the folder has.
func Open(o Options, sys *system.System, c Campaign) (*Keeper, error) {
	k := &Keeper{o: o, campaign: c, system: sys, known: campaignfolder.Known{Patterns: o.Known, Accepted: o.Folder.Manifest.Accepted}, printedAt: map[string]time.Time{}}
	k.IsProven = func(f campaignfolder.Failure) bool { return f.Item != "" }
	k.MayWait = func() bool { return false }
	failures, err := o.Folder.Failures()
	for _, f := range failures {
		if f.IsDoubt() {
			k.doubted = append(k.doubted, f.Cause)
		} else {
			k.failures = append(k.failures, f)
		}
	}
	return k, err
}

// NextWork returns the control runs or the shrinking that comes next; nil if no failure waits. No run may be under way beside that work.
func (k *Keeper) NextWork() func(context.Context) error {
	isCostly := k.campaign.HasCostlyStarts()
	k.campaign.Lock()
	defer k.campaign.Unlock()
	if k.MayWait() {
		k.hasWaited = k.hasWaited || len(k.printedAt) > 0
		clear(k.printedAt) // each gets its whole allowance later
		return nil
	}
	for i, f := range k.failures {
		isControlDear := isCostly || f.Found.Seconds > k.o.ShrinkFor.Seconds()/2 // a control run lasts as long as its plan
		switch {
		case k.needsShrinking(f) && (isControlDear || !k.needsControl(f)):
			return func(ctx context.Context) error { return k.shrink(ctx, i) }
		case k.needsControl(f):
			return func(ctx context.Context) error { return k.control(ctx, i) }
		}
	}
	if k.unexplained != nil && !k.hasNamedFirst() {
		return k.shrinkUnexplained
	}
	return nil
}

func (k *Keeper) needsShrinking(f campaignfolder.Failure) bool {
	hasNoFault := k.WantsFault && k.IsMoot
	isWanted := k.isNews(f) && !hasNoFault && !k.isSideFinding(f)
	return k.o.ShrinkFor > 0 && f.Smallest == nil && isWanted
}

// isNews reports whether a failure is the system's own, and unknown to the user.
func (k *Keeper) isNews(f campaignfolder.Failure) bool {
	return !k.isKnown(f) && !f.Control.BlamesInstruments()
}

// isSideFinding reports whether a failure is that of a whole round, and nobody waits for its fault.
func (k *Keeper) isSideFinding(f campaignfolder.Failure) bool {
	return f.Item == "" && k.hasNamedFirst()
}

// hasNamedFirst reports whether a list has named the one fault that the user waits for.
func (k *Keeper) hasNamedFirst() bool {
	return k.WantsFault && k.o.First && slices.ContainsFunc(k.failures, func(f campaignfolder.Failure) bool {
		return f.Item != "" && k.isNews(f)
	})
}

// HasFirst reports whether the one failure that matters is found. The caller holds the lock.
func (k *Keeper) HasFirst() bool {
	return k.o.First && slices.ContainsFunc(k.failures, k.isNews)
}

// Progress returns the present one. The caller holds the lock.
func (k *Keeper) Progress() Progress {
	p := k.progress
	p.Failures = len(k.failures)
	if p.Controlling != "" || p.Shrinking != "" {
		p.Allowed = max(0, time.Until(k.allowedUntil))
	}
	return p
}
