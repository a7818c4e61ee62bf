package up

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"whitewater/internal/base/shell"
	"whitewater/internal/report/console"
	"whitewater/pkg/bearer"
)

// RefusedError is returned by Ask if the console has not carried out the action.
type RefusedError struct{ error }

// Ask sends an action to the console of a running cluster.
func Ask(ctx context.Context, dir string, a console.Action, out io.Writer) error {
	s, err := runningState(dir)
	if err != nil {
		return err
	}
	if s.Run != "" {
		return shell.Usage("the system of a run that is held takes no faults and no load: stop it, and start it with %s", withDir("up", dir))
	}
	token, err := bearer.ReadFile(TokenPath(dir))
	if err != nil {
		return err
	}
	result, err := console.Do(ctx, s.Metrics, token, a)
	if err != nil {
		return RefusedError{err}
	}
	_, err = fmt.Fprintln(out, result.Text)
	return err
}

// withDir returns the command line that a user types to run "command" on the cluster in dir. It adds --dir unless dir is the default
// folder.
func withDir(command, dir string) string {
	if standard, err := filepath.Abs(DefaultDir); dir == DefaultDir || err == nil && dir == standard {
		return shell.Program() + " " + command
	}
	return shell.Program() + " " + command + " --dir " + shell.Quote(dir)
}
