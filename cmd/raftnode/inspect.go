package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/pflag"

	"whitewater/internal/base/plural"
	"whitewater/pkg/kv"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage"
)

// inspectCommand prints the content of a data directory. All commands that read a data directory exit with 0 if the directory is
// intact, 1 if it is damaged or cannot be read, and 3 if there is no such data directory.
func inspectCommand(flags *pflag.FlagSet) action {
	records := flags.Bool("records", false, "print every record of the log")
	return func(args []string, stdout, stderr io.Writer) int {
		if isFile(args[0]) {
			fmt.Fprintf(stderr, "raftnode: inspect: %s is not a data directory: for a backup, use raftnode verify\n", args[0])
			return exitSettings
		}
		return verdict(stderr)(inspect(args[0], *records, stdout))
	}
}

// verifyCommand checks every byte of a data directory or of a backup.
func verifyCommand(*pflag.FlagSet) action {
	return func(args []string, stdout, stderr io.Writer) int {
		if isFile(args[0]) {
			return verdict(stderr)(verifyBackup(args[0], stdout))
		}
		return verdict(stderr)(verify(args[0], stdout))
	}
}

// isFile reports whether path exists and is not a directory.
func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

// verify checks every byte of a data directory. No node may be running on it.
func verify(dir string, stdout io.Writer) (bool, error) {
	report, err := storage.InspectFor(kv.Versions{}, dir, nil)
	if err != nil {
		return false, err
	}
	if report.Running {
		return false, fmt.Errorf("verify %s: %w: stop the node first", dir, storage.ErrLocked)
	}
	printVerdict(stdout, report)
	return report.Sound(), nil
}

// inspect prints the content of a data directory. It does not decode commands or states, so it also shows those of a newer version or
// of another state machine.
func inspect(dir string, records bool, stdout io.Writer) (bool, error) {
	var visit func(storage.RecordReport)
	if records {
		visit = func(r storage.RecordReport) { fmt.Fprintf(stdout, "%s %8d  %s\n", r.File, r.Offset, r.Text) }
	}
	report, err := storage.Inspect(dir, visit)
	if err != nil {
		return false, err
	}
	fmt.Fprintf(stdout, "node %q of cluster %q, directory %s, %s\n", report.Node, report.Cluster, report.DirectoryID, firstVoters(report))
	if report.Running {
		fmt.Fprintln(stdout, "a node is running on this directory: its last write may look unfinished or damaged")
	}
	for _, s := range report.Segments {
		printSegment(stdout, s)
	}
	if report.MarkSegment > 0 {
		fmt.Fprintf(stdout, "mark: synced up to offset %d of segment %d\n", report.MarkOffset, report.MarkSegment)
	}
	for _, s := range report.Snapshots {
		printSnapshot(stdout, s)
	}
	for _, name := range report.Ignored {
		fmt.Fprintf(stdout, "%s: ignored\n", name)
	}
	for _, t := range report.Terms {
		fmt.Fprintf(stdout, "term %d: entries %d to %d\n", t.Term, t.First, t.Last)
	}
	for _, c := range report.Configurations {
		fmt.Fprintf(stdout, "configuration at %v: %v\n", c.At, c)
	}
	printMembers(stdout, report)
	printVerdict(stdout, report)
	return report.Sound(), nil
}

// firstVoters describes the configuration that the cluster began with.
func firstVoters(r *storage.Report) string {
	if len(r.Bootstrap) == 0 {
		return "joined its cluster"
	}
	return "first voters " + protocol.Bootstrap(r.Bootstrap).String()
}

// currentConfiguration returns the newest configuration in the log or in the newest snapshot. It returns nil if there is none, as
// before the first change of members.
func currentConfiguration(r *storage.Report) *storage.ConfigurationReport {
	var newest *storage.ConfigurationReport
	for _, s := range r.Snapshots {
		if s.Use == "newest" {
			newest = s.Configuration
		}
	}
	if n := len(r.Configurations); n > 0 && (newest == nil || newest.At.Index < r.Configurations[n-1].At.Index) {
		newest = &r.Configurations[n-1]
	}
	return newest
}

func printMembers(w io.Writer, r *storage.Report) {
	current := currentConfiguration(r)
	if current == nil {
		return
	}
	for _, m := range current.Configuration.Members {
		fmt.Fprintf(w, "member %s: %s, address %s, directory %s\n", m.ID, m.Suffrage, orDash(m.Address), orDash(m.Directory))
	}
}

func printSnapshot(w io.Writer, s storage.SnapshotReport) {
	fmt.Fprintf(w, "%s: %s, %s", s.File, plural.Count(s.Bytes, "byte"), s.Use)
	if !s.Meta.IsZero() {
		fmt.Fprintf(w, ", at %v, %s of data, checksum %08x", s.Meta.Position, plural.Count(s.Meta.Size, "byte"), s.Meta.Checksum)
	}
	if s.Configuration != nil {
		fmt.Fprintf(w, ", configuration: %v", s.Configuration)
	}
	fmt.Fprintln(w)
}

func printSegment(w io.Writer, s storage.SegmentReport) {
	if s.Unused {
		fmt.Fprintf(w, "%s: %s, restored by a power loss; the next start removes it again\n", s.File, plural.Count(s.Bytes, "byte"))
		return
	}
	fmt.Fprintf(w, "%s: %s, begins at index %d, %s: %s",
		s.File, plural.Count(s.Bytes, "byte"), s.First, plural.Count(s.Batches, "batch"), plural.Count(s.Entries, "entry"))
	if s.Entries > 0 {
		fmt.Fprintf(w, " (%v to %v)", s.Low, s.High)
	}
	fmt.Fprintf(w, ", %s, %s", plural.Count(s.HardStates, "hard state"), plural.Count(s.Bases, "base record"))
	if s.Bad >= 0 {
		fmt.Fprintf(w, "; the batch at offset %d does not verify", s.Bad)
	}
	fmt.Fprintln(w)
}

// printVerdict prints the state that a node would start with, and all damage.
func printVerdict(w io.Writer, r *storage.Report) {
	if state := r.State; r.DirectoryID != "" {
		fmt.Fprintf(w, "state: term %d, vote %q, ", state.Term, state.VotedFor)
		if !state.Snapshot.IsZero() {
			fmt.Fprintf(w, "snapshot at %v, ", state.Snapshot.Position)
		}
		if first, last := state.Compacted.Index+1, state.Last().Index; first <= last {
			fmt.Fprintf(w, "entries %d to %d\n", first, last)
		} else {
			fmt.Fprintln(w, "no entries")
		}
	}
	if r.TornFile != "" {
		fmt.Fprintf(w, "torn write: %s of %s from offset %d; the next start removes %s\n",
			plural.Count(r.TornSize, "byte"), r.TornFile, r.TornAt, plural.Agree(r.TornSize, "it", "them"))
	}
	for _, fault := range r.Faults {
		file, err := filepath.Rel(r.Dir, fault.File)
		if err != nil {
			file = fault.File
		}
		fmt.Fprintf(w, "damaged: %s at offset %d: %v\n", file, fault.Offset, fault.Err)
	}
	if r.Sound() {
		fmt.Fprintln(w, "sound")
	} else {
		fmt.Fprintln(w, "damaged: a node does not start with this directory, or cannot use all of it; see docs/raftnode/operations.md, \"If a node refuses to start\"")
	}
}
