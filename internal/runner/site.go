package runner

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
)

// siteName is the name (argv[0]) of the child process that carries out a run with machines.
const siteName = "whitewater-run"

// order is the first message to the child. The plan is in the folder.
type order struct {
	Site
	Bin, TokenFile string
	ProxyCommand   []string
	Lines          []int // see plan.Plan.Lines
	StepPause      time.Duration
	Learned        Learned
	Salt           uint64
	StudyPatience  time.Duration
	Ask            bool // Options.Decided is set
	Rounds         bool // Options.NextRound is set
	Hold           bool // Options.Hold is set, and the child inherits its socket
}

// reply is a later message to the child: the answer to report.Ask or report.More, or an interruption. If the messages end, the child ends at once.
type reply struct {
	Decided, Interrupt bool
	More               *string // the plan with another round; "": there is none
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

// messages writes values as lines of JSON. Several goroutines may use it.
type messages struct {
	mu sync.Mutex
	to *json.Encoder
}

// send drops the message if the other process has ended. Reading from that process shows its end.
func (m *messages) send(value any) {
	m.mu.Lock()
	defer m.mu.Unlock()
	_ = m.to.Encode(value)
}

// runInSite lets a child process in namespaces of its own carry out the run. All of the run's processes end with that child.
func runInSite(ctx context.Context, p *plan.Plan, o Options, folder *runfolder.Folder) error {
	cmd := machine.Site(siteName)
	var said bytes.Buffer
	if cmd.Stderr = &said; o.Hold != nil {
		cmd.ExtraFiles = []*os.File{o.socket}
	}
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	site, err := NewSite(o.System, o.Dir)
	if err := errors.Join(inErr, outErr, err); err != nil {
		return err
	}
	if err := site.Start(cmd); err != nil {
		return err
	}
	child := &messages{to: json.NewEncoder(in)}
	child.send(order{
		Site: site, Bin: o.Bin, TokenFile: o.TokenFile, ProxyCommand: o.ProxyCommand, Lines: p.Lines(), StepPause: o.StepPause,
		Ask: o.Decided != nil, Rounds: o.more != nil, Hold: o.Hold != nil,
		Learned: o.Learned, Salt: o.Salt, StudyPatience: o.StudyPatience,
	})
	defer context.AfterFunc(ctx, func() { child.send(reply{Interrupt: true}) })()
	last := relay(ctx, json.NewDecoder(out), child, o, folder)
	if last.Held {
		o.Hold(Held{Release: func() error {
			child.send(reply{Interrupt: true})
			return site.Wait(cmd)
		}})
	} else {
		_ = in.Close() // ends a child that has written something else than a report
		err = site.Wait(cmd)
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
func relay(ctx context.Context, reports *json.Decoder, child *messages, o Options, folder *runfolder.Folder) report {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for {
		var r report
		switch err := reports.Decode(&r); {
		case err != nil || r.Done:
			return r
		case r.Ask:
			asking.Go(func() { child.send(reply{Decided: o.Decided(ctx, folder)}) })
		case r.More:
			child.send(reply{More: new(string(o.more(folder)))})
		case o.Progress != nil:
			o.Progress(*r.Progress)
		}
	}
}

// helpers returns the processes that this package starts.
func helpers() []reexec.Helper {
	return []reexec.Helper{
		{Name: siteName, Run: runSite},
	}
}

// runSite carries out the order of the parent, in namespaces of its own.
func runSite([]string) error {
	parent := &messages{to: json.NewEncoder(os.Stdout)}
	var told order
	from := json.NewDecoder(os.Stdin)
	if err := from.Decode(&told); err != nil {
		return err
	}
	ctx, interrupt := context.WithCancel(context.Background())
	defer interrupt()
	got := answers{make(chan bool, 1), make(chan string, 1)}
	go func() {
		for r := (reply{}); from.Decode(&r) == nil; r = (reply{}) {
			switch {
			case r.Interrupt:
				interrupt()
			case r.More != nil:
				got.more <- *r.More
			default:
				got.decided <- r.Decided
			}
		}
		told.Leave() // the parent has ended, or has the last report
	}()
	last := report{Done: true}
	var held Held
	if err := obey(ctx, told, got, parent, func(h Held) { held, last.Held = h, true }); err != nil {
		_, last.Settings = errors.AsType[*cluster.SettingsError](err)
		last.Unfit = testcmd.IsUnfitSuite(err)
		last.Err, last.Said = err.Error(), problemOf(plan.FindStart, err).Said
	}
	if parent.send(last); last.Held {
		<-ctx.Done()
		if err := held.Release(); err != nil {
			return err
		}
	}
	told.Leave()
	return nil
}

// answers are those of the parent. A question whose context ends is the last of its kind, so at most one answer is left.
type answers struct {
	decided chan bool
	more    chan string
}

// obey is the child's side of runInSite.
func obey(ctx context.Context, told order, got answers, parent *messages, hold func(Held)) error {
	folder, p, err := told.read()
	if err != nil {
		return err
	}
	sys, err := told.Settle(p.Cluster.Nodes + p.Cluster.Spares)
	if err != nil {
		return err
	}
	o := Options{
		System: sys, Dir: told.Dir, Bin: told.Bin, TokenFile: told.TokenFile, ProxyCommand: told.ProxyCommand, Seed: folder.Manifest.Seed,
		StepPause: told.StepPause, Progress: func(p Progress) { parent.send(report{Progress: &p}) },
		Learned: told.Learned, Salt: told.Salt, StudyPatience: told.StudyPatience,
	}
	if told.Hold {
		o.Hold, o.socket = hold, Inherited(0)
	}
	if told.Ask {
		o.Decided = func(ctx context.Context, _ *runfolder.Folder) bool {
			parent.send(report{Ask: true})
			select {
			case certain := <-got.decided:
				return certain
			case <-ctx.Done():
				return false
			}
		}
	}
	if told.Rounds {
		o.more = func(*runfolder.Folder) []byte {
			parent.send(report{More: true})
			return []byte(<-got.more) // if the parent ends, so does this process
		}
	}
	return runHere(ctx, p, o, folder)
}

// read returns what the parent has put into the folder.
func (o order) read() (*runfolder.Folder, *plan.Plan, error) {
	folder, err := runfolder.Open(o.Dir)
	if err != nil {
		return nil, nil, err
	}
	text, err := os.ReadFile(folder.PlanPath())
	if err != nil {
		return nil, nil, err
	}
	p, err := plan.Parse(folder.PlanPath(), text)
	if err != nil {
		return nil, nil, err
	}
	p.SetLines(o.Lines)
	return folder, p, nil
}
