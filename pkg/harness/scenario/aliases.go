package scenario

import (
	"context"
	"io/fs"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster/proxy"
	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/pkg/bearer"
)

type (
	Bounds      = plan.Bounds
	Caught      = runfolder.Caught
	ClockMove   = runfolder.ClockMove
	ClusterSpec = plan.ClusterSpec
	Duration    = yamlfile.Duration
	Expect      = plan.Expect
	ExpectFail  = plan.ExpectFail
	Leader      = runfolder.Leader
	Live        = runner.Live
	LoadSpec    = plan.LoadSpec
	Network     = proxy.Control
	Observer    = runner.Observer
	Progress    = stage.Progress
	Result      = runfolder.Result
	Scenario    = plan.Plan
	Selector    = selector.Selector
	Step        = plan.Step
)

func Catalogue(files fs.FS) ([]*Scenario, error) { return plan.Catalogue(files) }

func Check(ctx context.Context, dir string) (Result, error) { return judge.Rewrite(ctx, dir) }

func CheckBy(ctx context.Context, dir string, promises []string) (Result, error) {
	return judge.RewriteWithin(ctx, dir, promises, check.Limits{})
}

func CheckWithin(ctx context.Context, dir string, promises []string, limits check.Limits) (Result, error) {
	return judge.RewriteWithin(ctx, dir, promises, limits)
}

func ConnectChaos(baseURL string, token bearer.Token) Network {
	return proxy.Connect(baseURL, token)
}

func FailingChecks() []string { return plan.FailingChecks() }

func Main() { runner.Main() }

func Parse(name string, text []byte) (*Scenario, error) { return plan.Parse(name, text) }
