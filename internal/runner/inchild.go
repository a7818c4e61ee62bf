package runner

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/child"
	"whitewater/internal/runner/testcmd"
)

// childName is the name (argv[0]) of the child process that carries out a run with machines.
const childName = "whitewater-run"

// runRequest is what the child must do. The plan is in the folder.
type runRequest struct {
	Dir    string
	Lines  []int // see plan.Plan.Lines
	Tools  Tools
	Manner Manner
	Ask    bool // Options.Decided is set
	Rounds bool // Options.NextRound is set
	Hold   bool // Options.Hold is set, and the child inherits its socket
}

// reply is the answer to report.Ask or report.More.
type reply struct {
	Decided bool
	More    *string // the plan with another round; "": there is none
}

// report is a message from the child.
type report struct {
	Progress *Progress
	Ask      bool // is the verdict certain?
	More     bool // is there another round?
	Done     bool // the last message
	Held     bool // with Done: the nodes run until the child is interrupted
	Err      string
	Settings bool   // Err is a cluster.SettingsError
	Unfit    bool   // Err is a testcmd.UnfitError
	Said     string // the last words of the node that has refused its settings
}

// runInChild lets a child process in namespaces of its own carry out the run. All of the run's processes end with that child.
func runInChild(ctx context.Context, p *plan.Plan, o Options, folder *runfolder.Folder) error {
	var said bytes.Buffer
	options := child.Options{Name: childName, System: o.System, Dir: o.Dir, Stderr: &said}
	if o.Hold != nil {
		options.Files = []*os.File{o.socket}
	}
	process, err := child.Start(options)
	if err != nil {
		return err
	}
	stop, _ := process.Request(ctx, runRequest{ // if the child has ended, its reports show that
		Dir: o.Dir, Lines: p.Lines(), Tools: o.Tools, Manner: o.Manner, Ask: o.Decided != nil, Rounds: o.more != nil, Hold: o.Hold != nil,
	})
	defer stop()
	last := relay(ctx, process, o, folder)
	if last.Held {
		o.Hold(Held{Release: func() error {
			process.Interrupt()
			return process.Wait()
		}})
	} else {
		_ = process.Close() // ends a child that has written something else than a report
		err = process.Wait()
	}
	switch {
	case !last.Done || err != nil:
		return fmt.Errorf("the process that carries out the run ended early (%v): %s", err, bytes.TrimSpace(said.Bytes()))
	case last.Unfit:
		return cluster.NewSettingsError(testcmd.UnfitError(last.Err))
	case last.Settings:
		return cluster.NewSettingsError(&crash.Exit{Text: last.Err, Said: last.Said})
	case last.Err != "":
		return errors.New(last.Err)
	}
	return nil
}

// relay passes the child's reports to the functions in the options, and returns the last one.
func relay(ctx context.Context, process *child.Process, o Options, folder *runfolder.Folder) report {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for {
		var r report
		switch err := process.Receive(&r); {
		case err != nil || r.Done:
			return r
		case r.Ask:
			asking.Go(func() { process.Answer(reply{Decided: o.Decided(ctx, folder)}) })
		case r.More:
			process.Answer(reply{More: new(string(o.more(folder)))})
		case o.Progress != nil:
			o.Progress(*r.Progress)
		}
	}
}
