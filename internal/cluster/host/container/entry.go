package container

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host/local"
	"whitewater/internal/system"
)

const (
	// enterWord is the first argument with which this executable runs again, and entryVariable has the entry.
	enterWord     = "whitewater-enter-image"
	entryVariable = "CONTAINER_ENTRY" // not an argument, because other users can read those

	// The names (argv[0]) of the other helpers.
	initName = "whitewater-container-init"
	procName = "whitewater-mount-proc"
)

// entry is what a process must know to become a program of the container.
type entry struct {
	View    view
	Account account
	OneID   bool // the process already has the account's id, and there is no other
	Dir     string
	Limits  []system.Ulimit

	Processes  string // where another process mounts the container's /proc; "": this one may
	Terminals  string // the container's /dev/pts in the site; "": it has none
	OnTerminal bool   // the input is a terminal, which gets both outputs
	OpenInput  bool   // the input never ends
}

// Helpers returns the processes that this package starts.
func Helpers() []reexec.Helper {
	return []reexec.Helper{
		{Name: enterWord, Second: true, Args: 1, Run: enterImage, ExitCode: reexec.CannotRun},
		{Name: initName, Run: func([]string) error { runInit(); return nil }},
		{Name: procName, Args: 1, Run: func(args []string) error {
			_ = unmount(args[0]) // that of the previous start, if there was one
			return mountProcesses(args[0])
		}},
	}
}

func enterImage(command []string) error {
	var e entry
	err := json.Unmarshal([]byte(os.Getenv(entryVariable)), &e)
	if err == nil {
		err = e.enter(command, environment(os.Environ()))
	}
	return fmt.Errorf("enter the image: %w", err)
}

// variablePrefix stands before the name of each of the container's variables until its root has changed. Some, such as LD_PRELOAD, would
// otherwise act on this executable.
const variablePrefix = "IN_CONTAINER_"

// environment returns the container's variables, and those by which the harness knows its processes.
func environment(own []string) (all []string) {
	for _, variable := range own {
		if inner, ok := strings.CutPrefix(variable, variablePrefix); ok || local.IsMark(variable) {
			all = append(all, inner)
		}
	}
	return all
}
