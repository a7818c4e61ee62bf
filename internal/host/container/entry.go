package container

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"whitewater/internal/host/local"
	"whitewater/internal/reexec"
)

const (
	// enterWord is the first argument with which this executable runs again, and entryVariable has the entry.
	enterWord     = "whitewater-enter-image"
	entryVariable = "CONTAINER_ENTRY" // not an argument, because other users can read those
)

// entry is what a process must know to become a program of the container.
type entry struct {
	View    view
	Account account
	OneID   bool // the process already has the account's id, and there is no other
	Dir     string
}

// Helpers returns the processes that this package starts.
func Helpers() []reexec.Helper {
	return []reexec.Helper{
		{Name: enterWord, Second: true, Args: 1, Run: enterImage, ExitCode: reexec.CannotRun},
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
