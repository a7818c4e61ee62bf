package trial

import (
	"slices"
	"sync"

	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/runner/testcmd"
)

// learned is what the runs of a system have seen, so that only the first ones spend the time to learn it.
type learned struct {
	mu    sync.Mutex
	known runner.Learned
}

// add takes what the run in a folder has shown. What cannot be read, the next run learns again.
func (l *learned) add(dir string) {
	folder := &runfolder.Folder{Dir: dir}
	record, err := runfolder.ReadSteady(folder)
	commands, _ := folder.Commands()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.known.ChecksWrite = l.known.ChecksWrite || slices.ContainsFunc(commands.Executions, testcmd.IsCheckThatWrote)
	if err == nil && len(record.Services) > 0 && !record.Disturbed {
		l.known.Steady = l.known.Steady.With(record.Services)
	}
}

func (l *learned) get() runner.Learned {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.known
}
