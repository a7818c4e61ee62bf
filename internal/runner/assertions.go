package runner

import (
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// followAssertions dates the assertions of the run, and saves those that a program overwrites, until stop is called.
func (r *run) followAssertions() (stop func() error) {
	follower := assertion.Follow(r.record.folder.Dir, record.Monotonic, func(file string, size, when int64) {
		r.record.journal.Add(runfolder.Entry{Written: &runfolder.Written{File: file, Bytes: size, When: when}})
	})
	return func() error {
		missed, err := follower.Stop()
		if missed != "" {
			text := missed + " was emptied before it could be read: let the programs append to it"
			r.stage.NoteProblem(runfolder.Problem{Where: plan.FindAssertions, Kind: runfolder.Obstacle, Text: text, What: text})
		}
		return err
	}
}
