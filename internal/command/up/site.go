package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"whitewater/internal/base/reexec"
	"whitewater/internal/launch"
	"whitewater/internal/runner/child"
)

// siteName is the name (argv[0]) of the child process that runs a cluster with machines.
const siteName = "whitewater-up"

// order is what the child must do. An interruption stops the nodes.
type order struct {
	Server   *server
	Nodes    int
	Seed     uint64
	Programs launch.Programs
	Typed    string // the name by which the user has called the harness
}

// reply is a message from the child: text for the user, or its error.
type reply struct {
	Print   string
	Failure failure
}

// replier sends what is written to it as replies.
type replier struct{ parent *child.Parent }

func (r replier) Write(text []byte) (int, error) {
	return len(text), r.parent.Report(reply{Print: string(text)})
}

// Helpers returns the processes that this package starts.
func Helpers() []reexec.Helper { return []reexec.Helper{{Name: siteName, Run: runSite}} }

// runInSite is like run, but in a child process that can make machines.
func (v *server) runInSite(ctx context.Context) error {
	process, err := child.Start(child.Options{
		Name: siteName, System: v.suite.System, Dir: clusterDir(v.Options.Dir), Stderr: os.Stderr, Files: []*os.File{v.web, v.socket},
	})
	if err != nil {
		return err
	}
	stop, err := process.Request(ctx, order{Server: v, Nodes: v.size, Seed: v.suite.Seed, Programs: v.suite.Programs, Typed: os.Args[0]})
	defer stop()
	var r reply
	for err == nil && process.Receive(&r) == nil {
		if r.Print != "" {
			_, err = io.WriteString(v.out, r.Print)
		}
	}
	if err = errors.Join(err, process.Close(), process.Wait()); err != nil {
		return fmt.Errorf("the process that runs the machines ended early: %w", err)
	}
	return r.Failure.err()
}

// runSite is the child's side of runInSite.
func runSite([]string) error {
	ctx, parent, told, err := child.Accept[order](func(struct{}) {}) // it asks nothing
	if err != nil {
		return err
	}
	os.Args[0] = told.Typed // for the commands that the console suggests
	v := told.Server
	v.web = child.Inherited(0)
	v.socket = child.Inherited(1)
	v.out = replier{parent}
	sys, err := parent.Init(told.Nodes)
	if err == nil {
		v.suite = &launch.Launcher{Choices: launch.Choices{Seed: told.Seed}, System: sys, Programs: told.Programs}
		err = v.run(ctx)
	}
	_ = parent.Report(reply{Failure: failureOf(err)}) // the parent may have ended
	parent.Leave()
	return nil
}
