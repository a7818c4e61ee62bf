package validate

import (
	"fmt"
	"io/fs"
	"os"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/network"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

const rowPartition = "partition"

func (r *run) traffic() Row {
	const name = rowPartition
	if r.sys.Compose && r.sys.Nodes == 1 {
		return Row{Name: name, Result: Untried, Seen: "the file has only one container to test"}
	}
	if !r.sys.Has(system.Peers) || r.sys.Nodes == 1 {
		return Row{Name: name, Result: Undescribed, Advice: "write `peer`, and more than one under `nodes`", Ability: system.Peers}
	}
	f, ok := r.fault(stepCut)
	if !ok {
		return r.unseen(name, stepCut)
	}
	row := Row{Name: name, Result: Fails, Ability: system.Peers, Seen: r.take(func(f check.Finding) bool { return f.Check == "link-faults" })}
	switch hits := f.Effect[stage.EffectHits]; {
	case row.Seen != "": // the judge says what to write
	case hits == 0 && r.sys.Has(system.NoLoad):
		row.Result = Untried
		row.Seen = "without a load, the services did not call each other"
	case hits == 0 && system.HasSuite(r.sys) && r.course.Served && r.sys.Network().Has(network.Packets): // a runner may start slowly
		row.Result = Untried
		row.Seen = fmt.Sprintf("no service called another in %v; the suite may have made no request then", rounded(f.To-f.From))
	case hits == 0 && r.sys.Network().Has(network.Packets):
		row.Seen = "cutting a node off hit no traffic"
		row.Advice = "see that the nodes know each other and listen on ${host}, not on 127.0.0.1"
	case hits == 0:
		row.Seen = "cutting a node off hit no traffic"
		row.Advice = "name all ports between nodes under `peer` and use ${addr.PORT} for them, or set `machines: true`"
	case r.course.Served && r.failure(stepHealed) != "":
		row.Seen = "after the cut was healed: " + r.failure(stepHealed)
	default:
		row.Result, row.Seen = Works, "traffic between nodes passes the harness; cutting one off hit it "+plural.Count(int(hits), "time")
	}
	return row
}

// answers counts the requests that began in a period, and those that were also answered in it.
func (r *run) answers(from, to int64) (asked, answered int) {
	for _, op := range r.history {
		for _, a := range op.Attempts {
			if a.Call > from && a.Call < to && !a.Local && !r.spared(a.Node) {
				if asked++; a.Outcome == load.OK && a.Return < to {
					answered++
				}
			}
		}
	}
	return asked, answered
}

// spared reports whether a node belongs to a service that no fault of the survey hits.
func (r *run) spared(node string) bool {
	return slices.ContainsFunc(r.sys.Roles, func(role system.Role) bool { return role.Spared && slices.Contains(role.NodeNames(), node) })
}

// silence returns the row of a fault during which no node may answer.
func (r *run) silence(name, state string, from, to int64) Row {
	switch asked, answered := r.answers(from, to); {
	case answered > 0:
		return Row{
			Name: name, Result: Fails, Seen: fmt.Sprintf("%s %s answered while all nodes were %s",
				plural.Count(answered, "request"), plural.Agree(answered, "was", "were"), state),
			Advice: "`client: url` must lead to a process that `command` starts",
		}
	case !r.sys.Has(system.Clients):
		return Row{Name: name, Result: Works, Seen: "the processes of all nodes were " + state}
	case asked == 0 || !r.course.Served:
		return Row{Name: name, Result: Unknown, Seen: "only a working client can show it"}
	default:
		return Row{Name: name, Result: Works, Seen: fmt.Sprintf("none of %s was answered while all nodes were %s", plural.Count(asked, "request"), state)}
	}
}

func (r *run) pause() Row {
	f, ok := r.fault(stepPause)
	if !ok {
		return r.unseen("pause", stepPause)
	}
	return r.silence("pause", "paused", f.From, f.To)
}

func (r *run) kill() Row {
	if !r.sys.Has(system.Disk) {
		return undescribed("kill", system.Disk)
	}
	f, _ := r.fault(stepKill)
	if f.Effect[stage.EffectExits] == 0 || r.began[stepRestart] == 0 {
		return r.unseen("kill", stepKill)
	}
	return r.silence("kill", "dead", r.began[stepRestart], r.began[stepRestart]+int64(downTime))
}

func (r *run) restart() Row {
	row := Row{Name: "restart", Result: Fails, Ability: system.Disk}
	if !r.sys.Has(system.Disk) {
		return Row{Name: row.Name, Result: Untried, Seen: "the nodes are volatile"}
	}
	f, ok := r.fault(stepKill)
	lost := r.take(func(c check.Finding) bool {
		return ok && c.Verdict == check.Fail && len(c.Operations) > 0 && max(c.When, c.Seen) >= f.From
	})
	r.take(func(c check.Finding) bool { return lost != "" && c.Check == "exactly-once" }) // it repeats the loss
	switch {
	case r.failure(stepRestart) != "":
		row.Seen, row.Advice = r.failure(stepRestart), "`command` must also work on the data of a killed node; commands for the first start belong under `init`"
	case !ok || r.course.End == 0:
		return r.unseen(row.Name, stepKill)
	case !r.course.Served:
		row.Result, row.Seen = Unknown, "only a working client can show it"
	case lost != "":
		row.Seen, row.Advice = lost, "make the nodes save each write under ${data} before they answer, or set `volatile: true`"
	case r.failure(stepRestored) != "":
		row.Seen = "after all nodes were restarted: " + r.failure(stepRestored)
	default:
		return r.readBack(row, fmt.Sprintf("all nodes were back after %v", rounded(f.To-r.began[stepRestart]-int64(downTime))))
	}
	return row
}

// findFinalReads names the finding about the reads at the end of a run.
const findFinalReads = "final-reads"

// readBack completes the row of a restart in which no check has found a loss. Only the final reads show that the data is there.
func (r *run) readBack(row Row, back string) Row {
	final := func(f check.Finding) bool { return f.Check == findFinalReads }
	failed := slices.ContainsFunc(r.findings, func(f check.Finding) bool { return final(f) && f.Verdict == check.Fail })
	switch unread := r.take(final); {
	case !r.sys.Has(system.Clients):
		row.Result, row.Seen = Works, back
	case unread != "" && failed && !r.operations().Has(Fails):
		row.Seen = back + ", but their data could not be read at the end: " + unread
		row.Advice = "see that the nodes read their data at a start, and that `client` knows each answer to a read"
	case unread != "":
		row.Result, row.Seen = Unknown, back+", but their data could not be read at the end: "+unread
	case r.course.Ending != runfolder.Completed:
		row.Result, row.Seen = Unknown, back+", but the run ended before their data was read"
	default:
		row.Result, row.Seen = Works, back+", with their data"
	}
	return row
}

const rowDisk = "disk"

func (r *run) disk() Row {
	row := Row{Name: rowDisk, Result: Fails, Ability: system.Disk}
	f, ok := r.fault(stepDisk)
	switch {
	case !r.sys.Has(system.Disk):
		return Row{Name: row.Name, Result: Untried, Seen: "the nodes are volatile"}
	case !r.sys.Has(system.Data):
		return Row{Name: row.Name, Result: Untried, Seen: "no service that faults may hit has data"}
	case !r.planned(stepDisk):
		return Row{Name: row.Name, Result: Unknown, Seen: "this machine does not let the harness watch the disks of nodes"}
	case !ok:
		return r.unseen(row.Name, stepDisk)
	}
	files := 0
	for _, node := range f.Nodes {
		own := countFiles(system.Place{Dir: r.folder.Path(node)}.DataDir())
		if files += own; own == 0 && r.course.Served && !r.sys.Compose { // there, a volume need not be for data
			row.Seen, row.Advice = node+" wrote no file under ${data}", "pass ${data} in `command` or `files`, or set `volatile: true`"
			if row.Ability = ""; r.sys.Has(system.Services) {
				row.Advice = "pass ${data} in its `command` or `files`, or give the service `data: false`"
			}
			return row
		}
	}
	stored := plural.Count(files, "file") + " under ${data}"
	if r.sys.Compose { // the folders of a container's user cannot always be read
		stored = "the volumes are watched"
	}
	switch syncs := f.Effect[stage.EffectHits]; {
	case syncs > 0:
		row.Result, row.Seen = Works, fmt.Sprintf("%s; %s in %v", stored, plural.Count(int(syncs), "sync"), rounded(f.To-f.From))
	case !r.course.Served:
		row.Result, row.Seen = Unknown, "only a working client can show it"
	case r.sys.Has(system.NoLoad):
		row.Result, row.Seen = Untried, "without tests, nothing was synced"
	case !r.sys.Has(system.Clients):
		row.Result, row.Seen = Untried, fmt.Sprintf("%s, but no sync in %v; the tests may not have written then", stored, rounded(f.To-f.From))
	default:
		row.Seen = fmt.Sprintf("%s, but no sync in %v of writes", stored, rounded(f.To-f.From))
		row.Advice, row.Ability = "turn the system's syncs on in `command` or `files`; without them, power-loss fails and slow-disk has no effect", ""
	}
	return row
}

// countFiles counts the files below a folder that are not empty. What cannot be read does not count.
func countFiles(dir string) (n int) {
	_ = fs.WalkDir(os.DirFS(dir), ".", func(_ string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() {
			if info, err := e.Info(); err == nil && info.Size() > 0 {
				n++
			}
		}
		return nil
	})
	return n
}
