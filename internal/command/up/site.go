package up

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/launch"
	"whitewater/internal/runner"
)

// siteName is the name (argv[0]) of the child process that runs a cluster with machines.
const siteName = "whitewater-up"

// order is the first message to the child. A second one stops the nodes. If the messages end, the child ends at once.
type order struct {
	runner.Site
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
type replier struct{ *json.Encoder }

func (r replier) Write(text []byte) (int, error) {
	return len(text), r.Encode(reply{Print: string(text)})
}

// Helpers returns the processes that this package starts.
func Helpers() []reexec.Helper { return []reexec.Helper{{Name: siteName, Run: runSite}} }

// runInSite is like run, but in a child process that can make machines.
func (v *server) runInSite(ctx context.Context) error {
	cmd := machine.Site(siteName)
	cmd.Stderr, cmd.ExtraFiles = os.Stderr, []*os.File{v.web, v.socket}
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	site, err := runner.NewSite(v.suite.System, clusterDir(v.Options.Dir))
	if err := errors.Join(inErr, outErr, err); err != nil {
		return err
	}
	if err := site.Start(cmd); err != nil {
		return err
	}
	orders := json.NewEncoder(in)
	err = orders.Encode(order{Site: site, Server: v, Nodes: v.size(), Seed: v.suite.Seed, Programs: v.suite.Programs, Typed: os.Args[0]})
	defer context.AfterFunc(ctx, func() { _ = orders.Encode(struct{}{}) })() // fails only if the child has ended
	var r reply
	for replies := json.NewDecoder(out); err == nil && replies.Decode(&r) == nil; {
		if r.Print != "" {
			_, err = io.WriteString(v.out, r.Print)
		}
	}
	if err = errors.Join(err, in.Close(), site.Wait(cmd)); err != nil {
		return fmt.Errorf("the process that runs the machines ended early: %w", err)
	}
	return r.Failure.err()
}

// runSite is the child's side of runInSite.
func runSite([]string) error {
	var told order
	orders, parent := json.NewDecoder(os.Stdin), replier{json.NewEncoder(os.Stdout)}
	if err := orders.Decode(&told); err != nil {
		return err
	}
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	go func() {
		for orders.Decode(&struct{}{}) == nil {
			stop()
		}
		told.Leave()
	}()
	os.Args[0] = told.Typed // for the commands that the console suggests
	v := told.Server
	v.web, v.socket, v.out = runner.Inherited(0), runner.Inherited(1), parent
	sys, err := told.Settle(told.Nodes)
	if err == nil {
		v.suite = &launch.Launcher{Choices: launch.Choices{Seed: told.Seed}, System: sys, Programs: told.Programs}
		err = v.run(ctx)
	}
	_ = parent.Encode(reply{Failure: failureOf(err)}) // the parent may have ended
	told.Leave()
	return nil
}
