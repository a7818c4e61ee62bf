package up

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/command/lab"
	"whitewater/internal/launch"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/plan"
	"whitewater/internal/report/console"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
)

// watchPause gives people time to see what each step of a scenario does. Without the pause, many scenarios end within three seconds.
const watchPause = 1500 * time.Millisecond

// offer returns the scenarios that the console can run with this system. Scenarios with a planted bug need a separate program, and are left
// out if that program is missing. "built" is nil unless the system is a lab's Raft.
func offer(s *launch.Launcher, built *labnode.Lab) (console.Scenarios, error) {
	if s.System.Machines { // the console cannot see into the namespaces of another run
		return console.Scenarios{}, nil
	}
	all, err := launch.Choose(nil)
	if err != nil {
		return console.Scenarios{}, err
	}
	if built != nil {
		if all, err = lab.Scenarios(built, all); err != nil {
			return console.Scenarios{}, err
		}
	}
	verb, name, _ := strings.Cut(s.Command, " ")
	offered := console.Scenarios{Command: strings.TrimSpace(fmt.Sprintf("%s %s --step-pause %v %s", shell.Program(), verb, s.StepPause, name))}
	for _, one := range all {
		if s.CanRun(one.Plan) {
			offered.All = append(offered.All, one.Plan)
		}
	}
	offered.Run = func(ctx context.Context, p *plan.Plan, watch func(runner.Live) (runner.Observer, error)) (runfolder.Result, error) {
		watched := *s
		watched.Seed, watched.Watch = launch.Seed(0), watch
		folder, err := watched.CreateFolder()
		if err != nil {
			return runfolder.Result{}, err
		}
		return watched.Judge(ctx, launch.Scenario{Plan: p}, folder, terminal.NewTerminal(os.Stderr, terminal.Style{}))
	}
	return offered, nil
}
