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

	knowsSuite bool // only the first run decides which tests all others ignore, so that a bad start later blinds no other run
}

// add takes what the run in a folder has shown. What cannot be read, the next run learns again.
func (l *learned) add(dir string) {
	folder := &runfolder.Folder{Dir: dir}
	record, err := runfolder.ReadSteady(folder)
	commands, _ := folder.Commands()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.known.ChecksWrite = l.known.ChecksWrite || slices.ContainsFunc(commands.Executions, testcmd.IsCheckThatWrote)
	if !l.knowsSuite {
		l.addSuite(commands)
	}
	if err == nil && len(record.Services) > 0 && !record.Disturbed {
		l.known.Steady = l.known.Steady.With(record.Services)
	}
}

// addSuite must be called with the lock.
func (l *learned) addSuite(commands runfolder.Commands) {
	for _, x := range commands.Executions {
		if x.Suite && x.Kind == runfolder.First && x.Outcome == runfolder.Succeeded && !x.Seen.IsEmpty {
			l.knowsSuite = true
			l.known.IgnoredTests = slices.Concat(l.known.IgnoredTests, x.Seen.Ignored)
		}
	}
}

func (l *learned) setTests(tests []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.known.Tests = tests
}

func (l *learned) get() runner.Learned {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.known
}
