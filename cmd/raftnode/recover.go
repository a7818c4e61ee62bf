package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/pflag"

	"whitewater/pkg/kv"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// recovery makes a node the only member of a new cluster, after the disks of a majority are lost.
type recovery struct {
	dir, cluster, eventLog string
	stdout                 io.Writer
}

// recoverCommand returns 0 if the node can be started as a cluster of one, and 3 if --yes is missing.
func recoverCommand(flags *pflag.FlagSet) action {
	var r recovery
	flags.StringVar(&r.dir, "data-dir", "", "`DIRECTORY` of a stopped node that has survived; required")
	flags.StringVar(&r.cluster, "cluster-id", "", "`NAME` of the new cluster (default a random one)")
	flags.StringVar(&r.eventLog, "event-log", os.Getenv(envName("event-log")), "append a recover event to `FILE`; or set "+envName("event-log"))
	flags.Lookup("event-log").DefValue = ""
	yes := flags.Bool("yes", false, "make the changes; without this flag, only print them")
	return func(_ []string, stdout, stderr io.Writer) int {
		r.stdout = stdout
		if r.dir == "" {
			fmt.Fprintln(stderr, "raftnode: recover: --data-dir is missing: name the directory of the node that has survived")
			return exitSettings
		}
		if err := validateClusterID(r.cluster); err != nil {
			fmt.Fprintln(stderr, "raftnode: recover:", err)
			return exitSettings
		}
		r.cluster = cmp.Or(r.cluster, newClusterID())
		report, err := r.inspect()
		if err != nil {
			return verdict(stderr)(false, err)
		}
		r.explain(report)
		if !*yes {
			fmt.Fprintln(stderr, "raftnode: recover: nothing was changed: add --yes to do this")
			return exitSettings
		}
		return verdict(stderr)(true, r.run(report))
	}
}

// inspect reads the directory and makes sure that the node can continue alone.
func (r *recovery) inspect() (*storage.Report, error) {
	report, err := storage.InspectFor(kv.Versions{}, r.dir, nil)
	switch {
	case err != nil:
		return nil, err
	case report.Running:
		return nil, fmt.Errorf("recover %s: %w: stop the node first", r.dir, storage.ErrLocked)
	case !report.Sound():
		return nil, fmt.Errorf("%s is damaged: recover another node; raftnode verify %s says what is wrong", r.dir, r.dir)
	case r.cluster == report.Cluster:
		return nil, fmt.Errorf("--cluster-id %s %w, because the old cluster has this id and could get two leaders: choose another id", r.cluster, errUnusable)
	case currentConfiguration(report) == nil && len(report.Bootstrap) == 0:
		return nil, fmt.Errorf("%s %w, because this node was never a member and has no data: recover another node", r.dir, errUnusable)
	}
	return report, nil
}

// explain prints what will happen and what may be lost.
func (r *recovery) explain(report *storage.Report) {
	members, state := protocol.Bootstrap(report.Bootstrap), report.State
	if current := currentConfiguration(report); current != nil {
		members = current.Configuration
	}
	last := state.Last()
	fmt.Fprintf(r.stdout, "%s is a member of cluster %s with %v; its log ends at entry %d of term %d\n", report.Node, report.Cluster, members, last.Index, last.Term)
	fmt.Fprintf(r.stdout, "%s will be the only member of a new cluster, %s; nodes of the old one cannot join it with their data\n", report.Node, r.cluster)
	fmt.Fprintf(r.stdout, "lost: every write that %s had not received, even if a client got an acknowledgement\n", report.Node)
	if known := max(report.Applied.Index, state.Snapshot.Index); known < last.Index {
		fmt.Fprintf(r.stdout, "kept: entries %d to %d too, although the old cluster may not have committed them\n", known+1, last.Index)
	}
	if r.eventLog == "" {
		fmt.Fprintln(r.stdout, "no recover event will be written: if the node has an event log, add --event-log FILE")
	}
}

// run recovers the node and writes the event. It opens the event log first, so that a wrong path changes nothing.
func (r *recovery) run(report *storage.Report) error {
	events, err := raft.OpenEventLog(cmp.Or(r.eventLog, os.DevNull), report.Node, newClusterID())
	if err != nil {
		return fmt.Errorf("nothing was changed, because --event-log %w: %w", errUnusable, err)
	}
	if err := r.beginCluster(report.Node, events); err != nil {
		return errors.Join(err, events.Close())
	}
	fmt.Fprintf(r.stdout, "recovered: %s is the only member of the new cluster %s\n", report.Node, r.cluster)
	printJoin(r.stdout, report.Node, r.dir, r.cluster)
	if err := events.Close(); err != nil {
		return fmt.Errorf("the node is recovered and can be started, but the event is missing from --event-log: %w", err)
	}
	return nil
}

// beginCluster saves a copy of the files that will change, and then begins the new cluster.
func (r *recovery) beginCluster(node protocol.NodeID, events *raft.EventLog) (err error) {
	kept := filepath.Join(r.dir, "before-recover-"+time.Now().UTC().Format("20060102T150405.000Z"))
	if err := keepFiles(r.dir, kept); err != nil {
		return fmt.Errorf("keep a copy: %w", err)
	}
	fmt.Fprintf(r.stdout, "the old state is kept in %s; delete it when you no longer need it\n", kept)
	log, found, err := storage.Open(storage.Options{Dir: r.dir, NodeID: node})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	machine, err := replay(log, found.State)
	if err != nil {
		return fmt.Errorf("recover %s: %w", r.dir, err)
	}
	first, err := firstState(machine, found.State.Term+1)
	if err != nil {
		return err
	}
	members, err := log.BeginClusterWith(r.cluster, found, first)
	if err != nil {
		return fmt.Errorf("recover %s: %w", r.dir, err)
	}
	events.Record(raft.Event{Name: "recover", Term: first.At.Term, Last: first.At.Index, Reason: "new cluster " + r.cluster, Configuration: &members})
	return nil
}

// keepFiles copies the data directory to the directory "kept". It uses hard links for snapshots and for all segments except the last,
// because these files never change.
func keepFiles(dir, kept string) error {
	for _, folder := range []string{"log", "snap"} {
		if err := os.MkdirAll(filepath.Join(kept, folder), 0o755); err != nil {
			return err
		}
		entries, err := os.ReadDir(filepath.Join(dir, folder)) // sorted by name, so the newest segment comes last
		if err != nil {
			return err
		}
		for i, entry := range entries {
			from, to := filepath.Join(dir, folder, entry.Name()), filepath.Join(kept, folder, entry.Name())
			changes := folder == "log" && i == len(entries)-1
			if !changes && os.Link(from, to) == nil {
				continue
			}
			if err := copyFile(from, to); err != nil {
				return err
			}
		}
		if err := syncDirectory(filepath.Join(kept, folder)); err != nil {
			return err
		}
	}
	for _, name := range []string{"mark", "meta"} { // meta comes last: without it, this is not a data directory
		if err := copyFile(filepath.Join(dir, name), filepath.Join(kept, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return errors.Join(syncDirectory(kept), syncDirectory(dir))
}

// copyFile copies a file durably.
func copyFile(from, to string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	target, err := os.Create(to)
	if err != nil {
		return err
	}
	_, err = io.Copy(target, source)
	return errors.Join(err, target.Sync(), target.Close())
}
