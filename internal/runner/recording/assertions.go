package recording

import (
	"whitewater/internal/evidence/assertion"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// FollowAssertions dates the assertions of the run, and saves those that a program overwrites, until stop is called.
func FollowAssertions(s *stage.Stage) (stop func() error) {
	follower := assertion.Follow(s.Folder.Dir, record.Monotonic, func(file string, size, when int64) {
		s.Journal.Add(runfolder.Entry{Written: &runfolder.Written{File: file, Bytes: size, When: when}})
	})
	return func() error {
		missed, err := follower.Stop()
		if missed != "" {
			text := missed + " was emptied before it could be read: let the programs append to it"
			s.NoteProblem(runfolder.Problem{Where: plan.FindAssertions, Kind: runfolder.Obstacle, Text: text, What: text})
		}
		return err
	}
}
