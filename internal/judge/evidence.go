package judge

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/network"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/chaos/witness"
	"whitewater/pkg/harness/load"
)

// evidenceReader reads the histories, samples and logs of a run.
type evidenceReader struct {
	*facts
	folder  *runfolder.Folder
	witness *witness.Report // nil: not known

	flaws []check.Finding // logs that cannot be read
}

// read returns the run as package check needs it.
func (r *evidenceReader) read() (*check.Run, error) {
	c, flags := &r.course, r.plan.Cluster.Flags
	e := &check.Run{
		Missing: r.missingEvidence(), Irrelevant: r.irrelevantEvidence(), Drawn: r.plan.BestEffort,
		ElectionTimeout: r.system.ElectionTimeout(flags), HeartbeatInterval: r.system.Timers.Heartbeat.Value(flags),
		Packed: map[string]*check.Events{}, Faults: c.Faults, Skips: c.Skips, Witness: r.witness, Machines: r.system.Network().Has(network.Packets),
		NoLoad: r.system.Has(system.NoLoad),
	}
	samples := raft.NewSamples()
	err := errors.Join(
		optional(r.folder.ReadJSON(runfolder.LogsFile, &e.Logs)), // first, because its text is in memory as a whole
		optional(runfolder.Each(r.folder, runfolder.SamplesFile, samples.Add)),
	)
	r.readEvents(e) // before the history, which makes it slow to collect garbage
	if err := errors.Join(err, optional(readHistory(r.folder, &e.History))); err != nil {
		return nil, err
	}
	e.Samples = samples.ByNode
	slices.SortStableFunc(e.History, func(a, b load.Operation) int { return cmp.Compare(a.Call, b.Call) })
	for _, samples := range e.Samples {
		slices.SortStableFunc(samples, func(a, b observe.Sample) int { return cmp.Compare(a.Mono, b.Mono) })
	}
	return e, nil
}

// optional ignores that a file is missing. A run that ended early has not written all of them.
func optional(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

func (r *evidenceReader) readEvents(e *check.Run) {
	for _, n := range r.course.Nodes {
		e.Nodes = append(e.Nodes, n.ID)
		if n.Events == "" {
			continue
		}
		events := &check.Events{}
		err := observe.EachEvent(r.folder.Path(n.Events), func(event observe.Event) {
			// The logs of a run that has not ended are read one after the other, and may grow in between.
			if r.course.Ending != "" || event.Mono <= r.knownUntil() {
				events.Add(event)
			}
		})
		if err != nil {
			r.flaws = append(r.flaws, check.Finding{Check: "event-log", Verdict: check.Unknown, Summary: fmt.Sprintf("%s: %v", n.ID, err)})
			continue
		}
		e.Packed[n.ID] = events
	}
}

// missingEvidence returns the kinds of evidence that this run cannot give to the checks.
func (r *evidenceReader) missingEvidence() check.Evidence {
	missing := check.Evidence(0)
	if r.plan.Load.Off || !r.system.Has(system.Clients) {
		missing = check.Clients
	}
	if r.system.Has(system.EventLog) {
		if len(r.course.Nodes) == 1 && r.plan.Cluster.Nodes == 1 {
			missing |= check.Peers
		}
		return missing
	}
	if missing&check.Clients != 0 {
		missing |= check.Applied // such nodes log only the commands of clients
	}
	missing |= check.EventLog
	if !r.system.Has(system.Applied) {
		missing |= check.Applied | check.Leaders
	}
	// Only scenarios about heartbeats check their rate. Otherwise a system that sends too many would fail every scenario.
	if !r.system.Has(system.Heartbeats) || !r.plan.CheckHeartbeats {
		missing |= check.Heartbeats
	}
	return missing
}

// irrelevantEvidence returns the missing evidence that no key of the system file would give to this run.
func (r *evidenceReader) irrelevantEvidence() check.Evidence {
	if r.system.Has(system.EventLog) {
		return 0
	}
	irrelevant := check.EventLog
	if !r.plan.CheckHeartbeats || !r.system.Has(system.Messages) {
		irrelevant |= check.Heartbeats
	}
	// Only nodes that were written for the harness can log what they applied, and those speak a protocol that the proxy reads.
	if !r.system.Has(system.Applied) && !r.system.Has(system.Messages) {
		irrelevant |= check.Applied | check.Leaders
	}
	return irrelevant
}
