package scenario

import (
	"context"
	"io/fs"

	"whitewater/internal/check"
	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/runner/scenario"
	"whitewater/pkg/bearer"
)

type (
	Bounds      = scenario.Bounds
	Caught      = scenario.Caught
	ClockMove   = scenario.ClockMove
	ClusterSpec = scenario.ClusterSpec
	Duration    = scenario.Duration
	Expect      = scenario.Expect
	ExpectFail  = scenario.ExpectFail
	Leader      = scenario.Leader
	Live        = scenario.Live
	LoadSpec    = scenario.LoadSpec
	Network     = scenario.Network
	Observer    = scenario.Observer
	Options     = scenario.Options
	Progress    = scenario.Progress
	Result      = scenario.Result
	Scenario    = scenario.Scenario
	Selector    = scenario.Selector
	Step        = scenario.Step
)

func Catalogue(files fs.FS) ([]*Scenario, error) { return scenario.Catalogue(files) }

func Check(ctx context.Context, dir string) (Result, error) { return scenario.Check(ctx, dir) }

func CheckBy(ctx context.Context, dir string, promises []string) (Result, error) {
	return scenario.CheckBy(ctx, dir, promises)
}

func CheckWithin(ctx context.Context, dir string, promises []string, limits check.Limits) (Result, error) {
	return scenario.CheckWithin(ctx, dir, promises, limits)
}

func ConnectChaos(baseURL string, token bearer.Token) Network {
	return scenario.ConnectChaos(baseURL, token)
}

func FailingChecks() []string { return scenario.FailingChecks() }

func Main() { scenario.Main() }

func Parse(name string, text []byte) (*Scenario, error) { return scenario.Parse(name, text) }

func Run(ctx context.Context, s *Scenario, o Options) (Result, error) { return scenario.Run(ctx, s, o) }
