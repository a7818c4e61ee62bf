package hunt

import (
	"context"
	"os"
	"runtime"
	"slices"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/capacity"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/hunt"
	"whitewater/internal/hunt/draw"
)

// ThisHost returns the machine whose limits a hunt follows.
func ThisHost() capacity.Host { return capacity.Host{CPUs: runtime.NumCPU(), Getenv: os.Getenv} }

// readDeadline sets f.end from --deadline, and returns when runs must stop so that the results are written in time. Zero means never.
func (f *Command) readDeadline() (stop time.Time, err error) {
	if f.Deadline == "" {
		return stop, nil
	}
	if length, err := time.ParseDuration(f.Deadline); err == nil {
		f.end = time.Now().Add(length)
	} else if f.end, err = time.Parse(time.RFC3339, f.Deadline); err != nil {
		return stop, shell.Usage("--deadline %s: write a duration such as 30m, or a time such as 2030-01-31T18:00:00Z", f.Deadline)
	}
	left := time.Until(f.end)
	if left <= 0 {
		return stop, shell.Usage("--deadline %s leaves no time: give a later one", f.Deadline)
	}
	return f.end.Add(-min(max(left/10, 10*time.Second), left/3, time.Minute)), nil
}

// inTime runs the hunt. If cancelled runs do not end before the deadline, it gives them up. They end with the harness.
func (f *Command) inTime(ctx context.Context, c *campaign.Campaign, works []campaign.Work) (campaignfolder.End, error) {
	if c.Stop.IsZero() {
		return c.Do(ctx, works...)
	}
	var end campaignfolder.End
	done := make(chan error, 1)
	go func() {
		var err error
		end, err = c.Do(ctx, works...)
		done <- err
	}()
	select {
	case err := <-done:
		return end, err
	case <-time.After(time.Until(f.end) - f.end.Sub(c.Stop)*2/5):
		return campaignfolder.Unfinished, nil
	}
}

// checkFaults refuses a value of --faults that names a kind which plans cannot have, or that leaves none.
func (f *Command) checkFaults(d repertoire.Repertoire) error {
	kinds, unavailable := d.Faults()
	for _, kind := range f.kinds {
		if why := unavailable[repertoire.KindNeededBy(kind)]; why != "" {
			return shell.Usage("--faults %s is not possible: %s: remove it from the list", kind, why)
		}
	}
	if len(f.Faults) > 0 && len(kinds) == 0 {
		return shell.Usage("--faults leaves no kind of fault that %s can have: exclude fewer", d.System.Name)
	}
	if f.Strategy == string(hunt.Fixed) && len(f.Faults) > 0 && !slices.ContainsFunc(kinds, draw.InFixed) {
		return shell.Usage("--strategy fixed has none of these --faults: choose others, or --strategy plain")
	}
	return nil
}
