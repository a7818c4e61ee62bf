package machine

import (
	"fmt"
	"os"

	"whitewater/internal/base/reexec"
)

// The names (argv[0]) under which this package runs the executable again.
const (
	initName  = "whitewater-init"
	probeName = "whitewater-probe"
)

// Helpers returns the processes that this package starts.
func Helpers() []reexec.Helper {
	return []reexec.Helper{
		{Name: initName, Args: 1, Run: func(args []string) error { return tell(runInit(args[0])) }},
		{Name: probeName, Args: 1, Run: func(args []string) error { return tell(try(Feature(args[0]))) }},
	}
}

// tell ends a helper that has failed. Its parent reads the reason from its standard output.
func tell(err error) error {
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	return nil
}
