package judge

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"strings"
	"sync"
	"time"
	"unicode"

	"whitewater/internal/check"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// After mostAlarmsShown lines, the evidence takes only lines of a new kind, so that a frequent known alarm hides no other.
const (
	mostAlarmsShown = 20
	mostAlarmKinds  = 500
)

// output judges what the nodes have printed.
type output struct {
	*facts
	folder *runfolder.Folder
}

// alarms returns the panics, failed assertions and sanitizers' reports that nodes have printed, and the lines that the system file forbids.
func (o *output) alarms() (all []check.Finding) {
	times := sync.OnceValue(func() printTimes { return readPrintTimes(o.folder) })
	for _, n := range o.course.Nodes {
		var found repeats
		err := scanOutput(o.folder, o.system.Output, n.ID, func(file string, a crash.Alarm) {
			f := crashFinding(plan.FindOutput, n.ID, a.Text, check.Place{File: file, Line: a.Line, Code: a.Frame})
			f.When, f.Summary = times().of(file, a.Offset), fmt.Sprintf("%s:%d: %s", file, a.Line, a.Text)
			f.Evidence = []string{f.Summary}
			if a.Untraced {
				f.RestsOn = excusePrinted
			}
			if a.FailedCall {
				f.RestsOn = excuseDependency
			}
			found.add(alarmKind(f)+f.RestsOn, f)
		})
		if all = append(all, found.all...); err != nil {
			all = append(all, check.Finding{Check: plan.FindOutput, Verdict: check.Unknown, Summary: fmt.Sprintf("the output of %s cannot be read: %v", n.ID, err)})
		}
	}
	return all
}

// onlyPrinted explains a line that begins like a panic of Go, although Go's runtime has not printed it.
func (o *output) onlyPrinted(f check.Finding) []trouble {
	if f.RestsOn != excusePrinted || !isApplication(o.system, f.Node) {
		return nil
	}
	// Without a restart policy, a bare panic may be all that a script says of a worker's crash.
	if !isSupervised(o.system, f.Node) && strings.HasPrefix(f.Said, "panic: ") && f.Place.Code == "" {
		return nil
	}
	for _, e := range o.course.Exits {
		if e.Node == f.Node && (e.Crashed || !e.Restarted) && areLastWords(e.Mono, f) && e.Says(f.Said) {
			return nil
		}
	}
	for _, fault := range o.course.Faults { // a kill may have cut off the stack
		if fault.Kills() && fault.Affects(f.Node) && max(fault.From-f.When, f.When-fault.From) <= stackTime {
			return nil
		}
	}
	return because("that is allowed, because Go's runtime printed no stack for it, so no process crashed")
}

// stackTime is how long after the headline of a panic its stack may be printed.
const stackTime = int64(20 * time.Millisecond)

// isApplication reports whether a node is a service, and not the member of a store that the harness's own clients test.
func isApplication(sys *system.System, node string) bool {
	return isSupervised(sys, node) || (len(sys.Roles) > 0 && !sys.Has(system.Clients))
}

func isSupervised(sys *system.System, node string) bool {
	i := slices.Index(system.NodeNames(sys, sys.Nodes), node)
	return i >= 0 && len(sys.Roles) > 0 && sys.Roles.Of(i).IsSupervised()
}

// alarmKind is equal for alarms that differ only in their numbers.
func alarmKind(f check.Finding) string {
	return strings.Join(strings.FieldsFunc(f.Said, unicode.IsDigit), "") + crash.Place(f.Said, f.Place.Code)
}

// printTimes has, for each file of output, how it grew.
type printTimes map[string][]runfolder.Printed

// readPrintTimes returns as much as can be read: the file is written late, and some releases did not write it.
func readPrintTimes(folder *runfolder.Folder) printTimes {
	times := printTimes{}
	_ = runfolder.Each(folder, runfolder.PrintedFile, func(p runfolder.Printed) { times[p.File] = append(times[p.File], p) })
	return times
}

// of returns when a byte was printed; 0 if that is not known.
func (t printTimes) of(file string, offset int64) int64 {
	marks := t[file]
	if i := sort.Search(len(marks), func(i int) bool { return marks[i].Bytes > offset }); i < len(marks) {
		return marks[i].Mono
	}
	return 0
}

// scanOutput reads what all processes of a node have printed.
func scanOutput(folder *runfolder.Folder, lines system.Output, node string, report func(file string, a crash.Alarm)) error {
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
		if err := errors.Join(crash.Alarms(file, fail, ignore, func(a crash.Alarm) { report(name, a) }), file.Close()); err != nil {
			return err
		}
	}
	return err
}
