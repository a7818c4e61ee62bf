package testcmd

import (
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
)

// SuiteWatcher is told of each run of the suite.
type SuiteWatcher interface {
	BeginSuite()
	// EndSuite takes the requests that are still without a reply.
	EndSuite(hasPassed bool, open []request.Record)
}

// NoteAttempt records one that has ended.
func (c *Composer) NoteAttempt(r attempt.Record) { c.write(runfolder.CommandsEntry{Attempt: &r}) }
