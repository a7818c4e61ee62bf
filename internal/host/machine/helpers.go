package machine

import (
	"fmt"
	"os"
	"sync/atomic"
)

// The names (argv[0]) under which this package runs the executable again.
const (
	initName  = "whitewater-init"
	probeName = "whitewater-probe"
)

const self = "/proc/self/exe"

// mainCalled is true once Main has run. Without it, the executable would not know these names.
var mainCalled atomic.Bool

// Main must be called first in the main function, and in TestMain. In a process that this package has started, it does not return.
func Main() {
	mainCalled.Store(true)
	var err error
	switch {
	case len(os.Args) == 2 && os.Args[0] == initName:
		err = runInit(os.Args[1])
	case len(os.Args) == 2 && os.Args[0] == probeName:
		err = try(Feature(os.Args[1]))
	default:
		return
	}
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	os.Exit(0)
}
