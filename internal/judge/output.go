package judge

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"whitewater/internal/cause"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/system"
)

// After mostAlarmsShown lines, the evidence takes only lines of a new kind, so that a frequent known alarm hides no other.
const (
	mostAlarmsShown = 20
	mostAlarmKinds  = 500
)

// alarms returns a finding for each node that has printed a panic, a failed assertion, a sanitizer's report or a line that its system file
// forbids.
func alarms(r *run) (all []check.Finding) {
	for _, n := range r.course.Nodes {
		var shown []check.Finding
		var evidence []string
		count, kinds, explained := 0, map[string]bool{}, r.mayHaveCrashed(n.ID)
		err := scanOutput(r.folder, r.system.Output, n.ID, func(file string, a cause.Alarm) {
			if explained && !a.Sanitizer {
				return
			}
			kind := strings.Join(strings.FieldsFunc(a.Text, unicode.IsDigit), "") + cause.Place(a.Text, a.Frame)
			if count++; count <= mostAlarmsShown || !kinds[kind] && len(kinds) < mostAlarmKinds {
				f := crash(plan.FindOutput, n.ID, a.Text, check.Place{File: file, Line: a.Line, Code: a.Frame})
				f.Summary, kinds[kind] = fmt.Sprintf("%s:%d: %s", file, a.Line, a.Text), true
				shown, evidence = append(shown, f), append(evidence, f.Summary)
			}
		})
		if count > 0 {
			f := shown[0]
			f.Count, f.Evidence, f.More = count, evidence, shown[1:]
			all = append(all, f)
		} else if err != nil {
			all = append(all, check.Finding{Check: plan.FindOutput, Verdict: check.Unknown, Summary: fmt.Sprintf("the output of %s cannot be read: %v", n.ID, err)})
		}
	}
	return all
}

// mayHaveCrashed reports whether a node's panic is judged as an exit, or may be its answer to a bad disk. Lines have no time that the
// harness can read, so this holds for all its output.
func (r *run) mayHaveCrashed(node string) bool {
	return slices.ContainsFunc(r.unsupervised(), func(e cluster.Exit) bool { return e.Node == node }) || hadBadDisk(&r.course, node)
}

// hadBadDisk reports whether a fault has ever acted on the disk or the files of a node.
func hadBadDisk(course *runfolder.Course, node string) bool {
	return slices.ContainsFunc(course.Faults, func(f check.Fault) bool {
		return (f.Kind == check.FaultDisk || f.Kind == check.FaultDamage || f.Then == check.ThenError) && f.Affects(node)
	})
}

// scanOutput reads what all processes of a node have printed.
func scanOutput(folder *runfolder.Folder, lines system.Output, node string, report func(file string, a cause.Alarm)) error {
	fail, ignore, err := lines.Patterns()
	if err != nil {
		return err
	}
	paths, err := folder.Outputs(node)
	for _, path := range paths {
		name := filepath.Join(node, filepath.Base(path))
		file, err := os.Open(path)
		if err != nil {
			return err
		}
		if err := errors.Join(cause.Alarms(file, fail, ignore, func(a cause.Alarm) { report(name, a) }), file.Close()); err != nil {
			return err
		}
	}
	return err
}
