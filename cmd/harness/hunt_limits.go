package main

import (
	"context"
	"os"
	"runtime"
	"slices"
	"time"

	"whitewater/internal/hunt"
	"whitewater/internal/hunt/capacity"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/hunt/huntfolder"
)

func thisHost() capacity.Host { return capacity.Host{CPUs: runtime.NumCPU(), Getenv: os.Getenv} }

// readDeadline sets f.end from --deadline, and returns when runs must stop so that the results are written in time. Zero means never.
func (f *huntFlags) readDeadline() (stop time.Time, err error) {
	if f.deadline == "" {
		return stop, nil
	}
	if length, err := time.ParseDuration(f.deadline); err == nil {
		f.end = time.Now().Add(length)
	} else if f.end, err = time.Parse(time.RFC3339, f.deadline); err != nil {
		return stop, usage("--deadline %s: write a duration such as 30m, or a time such as 2030-01-31T18:00:00Z", f.deadline)
	}
	left := time.Until(f.end)
	if left <= 0 {
		return stop, usage("--deadline %s leaves no time: give a later one", f.deadline)
	}
	return f.end.Add(-min(max(left/10, 10*time.Second), left/3, time.Minute)), nil
}

// inTime runs the hunt. If cancelled runs do not end before the deadline, it gives them up. They end with the harness.
func (f *huntFlags) inTime(ctx context.Context, h *hunt.Hunt, stop time.Time) (huntfolder.End, error) {
	if stop.IsZero() {
		return h.Run(ctx)
	}
	var end huntfolder.End
	done := make(chan error, 1)
	go func() {
		var err error
		end, err = h.Run(ctx)
		done <- err
	}()
	select {
	case err := <-done:
		return end, err
	case <-time.After(time.Until(f.end) - f.end.Sub(stop)*2/5):
		return huntfolder.Unfinished, nil
	}
}

// checkFaults refuses a value of --faults that names a kind which plans cannot have, or that leaves none.
func (f *huntFlags) checkFaults(d draw.Drawer) error {
	kinds, unavailable := d.Faults()
	for _, kind := range f.faults {
		if why := unavailable[kind]; why != "" {
			return usage("--faults %s: this hunt cannot have it: %s: remove it from the list", kind, why)
		}
	}
	if len(f.faults) > 0 && len(kinds) == 0 {
		return usage("--faults leaves no kind of fault that %s can have: exclude fewer", d.System.Name)
	}
	if f.strategy == string(hunt.Fixed) && len(f.faults) > 0 && !slices.ContainsFunc(kinds, draw.InFixed) {
		return usage("--strategy fixed has none of these --faults: choose others, or --strategy plain")
	}
	return nil
}
