package host

import (
	"context"
	"io"
	"os"
	"os/exec"
)

// Visit is a command that runs beside the processes of a node, as with docker exec. Only in an image does the simulated disk see its writes.
type Visit struct {
	Words []string
	User  string   // only in an image; "": the node's
	Dir   string   // "": where the node's commands start
	Env   []string // NAME=value, in addition to the variables of the node

	Stdin          io.Reader
	Stdout, Stderr io.Writer
	Terminal       bool // Stdin is the inner end of a terminal, which then controls the command
}

// Visitable is a host on which visits can run. Its methods may be called from any goroutine.
type Visitable interface {
	// Visit starts a command in a session of its own. The caller must wait for it. If ctx ends, its process group is killed. The error
	// for a missing program wraps [exec.ErrNotFound].
	Visit(ctx context.Context, v Visit) (*exec.Cmd, error)
	// OpenTerminal returns the two ends of a new terminal.
	OpenTerminal() (outer, inner *os.File, err error)
}
