package launch

import (
	"errors"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
)

// deleteData frees the space that the nodes' data takes after a pass. Data that cannot be deleted does not change the verdict.
func (s *Launcher) deleteData(result runfolder.Result, screen *terminal.Terminal) {
	if s.KeepData || result.Verdict != check.Pass {
		return
	}
	folder, err := runfolder.Open(result.Folder)
	if err == nil {
		err = folder.DeleteData()
	}
	if err != nil {
		screen.Warn("cannot delete the nodes' data: " + err.Error())
	}
}

// notRun returns the result of a scenario that the harness could not run, and the error that ends the command. In a sweep, the error is nil
// if the nodes refused their settings, because some combinations of values may be invalid.
func (s *Launcher) notRun(one Scenario, dir string, err error) (runfolder.Result, error) {
	result := runfolder.Result{Verdict: check.Unknown, Summary: "the harness failed: " + err.Error(), Folder: dir}
	if _, ok := errors.AsType[*runfolder.NeedError](err); ok {
		if result.Summary, result.Folder = "not run: "+err.Error(), ""; one.Optional {
			result.Verdict = leftOut
		}
		return result, err
	}
	if _, ok := errors.AsType[*cluster.SettingsError](err); !ok {
		return result, err
	}
	if IsUnfit(err) && !s.sweeps() {
		result.Summary = "not run: the suite fails without faults"
		return result, shell.Usage("%w", err)
	}
	result.Summary = "not run: " + err.Error()
	if s.sweeps() {
		if words := crash.WordsIn(err); words != "" { // keep only the node's own error message
			result.Summary = "not run: " + words
		}
		return result, nil
	}
	remedy := "correct the command or the files in the system file"
	if s.System.Flags {
		remedy = "correct flags or mutant under cluster in the scenario"
	}
	if one.settings != "" {
		remedy = "correct" + one.settings
	}
	return result, shell.Usage("%s: %w: %s", one.Arg(), err, remedy)
}

// leftOut is shown in place of the verdict of an optional scenario whose disk faults the nodes cannot have.
const leftOut check.Verdict = "skipped"

// Verdict is fail if any result is, else unknown if any is not a pass, else pass.
func Verdict(results []runfolder.Result) check.Verdict {
	verdict := check.Pass
	for _, r := range results {
		if r.Verdict == check.Fail {
			return check.Fail
		} else if r.Verdict != check.Pass {
			verdict = check.Unknown
		}
	}
	return verdict
}
