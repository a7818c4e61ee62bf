package console

import (
	"context"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/report/console"
	"whitewater/pkg/bearer"
)

type (
	Action    = console.Action
	Console   = console.Console
	Event     = console.Event
	Link      = console.Link
	Node      = console.Node
	Offer     = console.Offer
	Options   = console.Options
	Problem   = console.Problem
	Result    = console.Result
	Role      = console.Role
	Run       = console.Run
	Scenarios = console.Scenarios
	Second    = console.Second
	Shell     = console.Shell
	Shown     = console.Shown
	Span      = console.Span
	State     = console.State
	Tone      = console.Tone
)

const (
	Add           = console.Add
	Bad           = console.Bad
	Candidate     = console.Candidate
	Cut           = console.Cut
	Degraded      = console.Degraded
	Delay         = console.Delay
	Down          = console.Down
	Drop          = console.Drop
	Follower      = console.Follower
	Good          = console.Good
	Heal          = console.Heal
	Isolate       = console.Isolate
	Kill          = console.Kill
	Leader        = console.Leader
	Pause         = console.Pause
	Paused        = console.Paused
	Remove        = console.Remove
	Restart       = console.Restart
	Resume        = console.Resume
	Runs          = console.Runs
	Silent        = console.Silent
	Snapshot      = console.Snapshot
	StartLoad     = console.StartLoad
	StartScenario = console.StartScenario
	StopLoad      = console.StopLoad
	StopScenario  = console.StopScenario
	Transfer      = console.Transfer
)

func Do(ctx context.Context, baseURL string, token bearer.Token, a Action) (r Result, err error) {
	return console.Do(ctx, baseURL, token, a)
}

func New(options Options) (*Console, error) { return console.New(options) }

func NodeFaults() []Offer { return console.NodeFaults() }
