package findings

import (
	"cmp"
	"context"
	"time"

	"whitewater/internal/campaign/campaignfolder"
)

// An allowance is the time for all that follows one finding: the wait for the other runs, the search for the fault that is to blame,
// the control runs, the shrinking and the counting. It lasts for Options.ShrinkFor. If that is 0, nothing is shrunk, and the rest has no limit.

// Until returns a context that is cancelled with a cause at a time; never, if that is zero. It has no deadline, which a run could take for a
// timeout of the system.
func Until(ctx context.Context, end time.Time, cause error) (context.Context, context.CancelFunc) {
	if end.IsZero() {
		return context.WithCancel(ctx)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(time.Until(end), func() { cancel(cause) })
	return ctx, func() {
		timer.Stop()
		cancel(nil)
	}
}

// BeginAllowance notes that a finding makes the search pause, unless another does already. It returns how long the other runs may go on;
// ok is false if that has no new limit. The caller holds the lock.
func (k *Keeper) BeginAllowance() (grace time.Duration, ok bool) {
	if k.o.ShrinkFor == 0 || !k.foundAt.IsZero() || k.hasWaited {
		return 0, false
	}
	k.foundAt = time.Now()
	return k.o.ShrinkFor / 3, true
}

// allowanceOfUnexplained returns when the allowance of a run with an old cause ends.
func (k *Keeper) allowanceOfUnexplained() time.Time {
	k.campaign.Lock()
	defer k.campaign.Unlock()
	k.allowedUntil = cmp.Or(k.foundAt, time.Now()).Add(k.o.ShrinkFor)
	return k.allowedUntil
}

// allowanceOf returns until when the hunt may work on a failure; zero: without a limit. The allowances of failures that wait together
// overlap, so these get equal shares.
func (k *Keeper) allowanceOf(f campaignfolder.Failure) time.Time {
	k.campaign.Lock()
	defer k.campaign.Unlock()
	if k.o.ShrinkFor == 0 || k.allowed == f.Cause {
		return k.allowedUntil
	}
	now := time.Now()
	own := cmp.Or(k.printedAt[f.Cause], now).Add(k.o.ShrinkFor) // that of an earlier call begins again
	last, waiting := own, 1
	for _, other := range k.failures {
		printed, isNew := k.printedAt[other.Cause]
		waits := k.needsControl(other) || k.needsShrinking(other)
		if isNew && waits && other.Cause != f.Cause {
			last = printed.Add(k.o.ShrinkFor) // they are in the order in which they were found
			waiting++
		}
	}
	if k.unexplained != nil { // it waits too
		waiting++
	}
	k.allowed = f.Cause
	k.allowedUntil = now.Add(min(own.Sub(now), last.Sub(now)/time.Duration(waiting)))
	return k.allowedUntil
}

// ForgetAllowance gives the next finding its whole time, even if it has the cause of the last: see beyondInstruments. The caller holds the lock.
func (k *Keeper) ForgetAllowance() {
	k.allowed = ""
	k.foundAt = time.Time{}
}

// endOfShrinking leaves a third of the allowance to control runs that are still to come.
func (k *Keeper) endOfShrinking(f campaignfolder.Failure) time.Time {
	end := k.allowanceOf(f)
	if k.needsControl(f) {
		return end.Add(-time.Until(end) / 3)
	}
	return end
}

// leftForShrinking returns the time with which the shrinker plans. Before Options.Stop, it leaves some for counting how often the failure shows.
func (k *Keeper) leftForShrinking(end time.Time) time.Duration {
	if k.o.Stop.IsZero() {
		return time.Until(end)
	}
	return min(time.Until(end), time.Until(k.o.Stop)*2/3)
}

// Seconds converts a time as folders store it.
func Seconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }
