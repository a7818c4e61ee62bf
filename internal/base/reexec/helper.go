package reexec

import (
	"cmp"
	"fmt"
	"os"
	"sync"
)

// Self is the path of this executable, even if its file was replaced or lies outside the process's root.
const Self = "/proc/self/exe"

// CannotRun is the exit code that a shell has for a program that it cannot run.
const CannotRun = 127

// Helper is a program inside this executable.
type Helper struct {
	Name     string // its argv[0]
	Second   bool   // Name is argv[1], because whoever starts it cannot choose argv[0]
	Args     int    // how many arguments it needs after Name
	Run      func(args []string) error
	ExitCode int // after an error; 0: 1
}

// known has the names that Main has been given. Whether main calls it is a fact about the process, so no caller could pass this on.
var known sync.Map

// Main must be called first in the main function, and in TestMain. If this process is one of the helpers, it does not return.
func Main(helpers ...Helper) {
	for _, h := range helpers {
		known.Store(h.Name, true)
	}
	for _, h := range helpers {
		args, is := h.match(os.Args)
		if !is {
			continue
		}
		if err := h.Run(args); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(cmp.Or(h.ExitCode, 1))
		}
		os.Exit(0)
	}
}

// match reports whether a command line starts the helper, and returns its arguments.
func (h Helper) match(line []string) (args []string, is bool) {
	if h.Second && len(line) > 0 {
		line = line[1:]
	}
	if len(line) <= h.Args || line[0] != h.Name {
		return nil, false
	}
	return line[1:], true
}

// Knows reports whether Main has been given a helper. Otherwise, starting it would run the whole program once more.
func Knows(name string) bool {
	_, is := known.Load(name)
	return is
}
