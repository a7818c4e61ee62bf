package launch

import (
	"slices"
	"sync"

	"whitewater/internal/evidence/steady"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/runner/testcmd"
)

// learned is what the runs of a suite have seen, so that only the first ones spend the time to learn it.
type learned struct {
	mu          sync.Mutex
	state       steady.State
	checksWrite bool
}

// add takes what the run in a folder has shown. What cannot be read, the next run learns again.
func (l *learned) add(dir string) {
	folder := &runfolder.Folder{Dir: dir}
	record, err := runfolder.ReadSteady(folder)
	commands, _ := folder.Commands()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.checksWrite = l.checksWrite || slices.ContainsFunc(commands.Executions, testcmd.IsCheckThatWrote)
	if err == nil && len(record.Services) > 0 && !record.Disturbed {
		l.state = l.state.With(record.Services)
	}
}

// tell returns the options with what has been learned.
func (l *learned) tell(o runner.Options) runner.Options {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.checksWrite {
		o = runner.WithoutRepeatedChecks(o)
	}
	return runner.Knowing(o, l.state)
}
