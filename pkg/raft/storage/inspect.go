package storage

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"

	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage/vfs"
)

// Report is the result of Inspect.
type Report struct {
	Dir         string // absolute
	Running     bool   // another process has the directory open, so the last write may be incomplete
	Cluster     string
	Node        protocol.NodeID
	DirectoryID string
	Bootstrap   []protocol.NodeID // the cluster's first voters; empty if the node joined the cluster
	MarkSegment uint64            // the log is known to be synced up to MarkOffset of this segment; 0: no mark
	MarkOffset  int64
	Applied     protocol.Position // position of the last entry that is known to have been applied; zero: not known

	Segments  []SegmentReport
	Snapshots []SnapshotReport
	Ignored   []string // files that do not belong to the data directory; paths relative to Dir

	// State is what Open would recover, without the data of the entries. If the directory is damaged, it is what could
	// be read before the damage.
	State protocol.State
	Terms []TermReport
	// Configurations are the configuration entries of the recovered log, ascending. The last one is current. If there
	// is none, the snapshot's configuration is current.
	Configurations []ConfigurationReport
	TornFile       string // the segment with a torn write that Open would remove; empty: none
	TornAt         int64
	TornSize       int64

	// Faults lists all damage. If Open would fail, its error is the first. Configurations that cannot be parsed are
	// also listed: Open accepts them, but a node does not start with them. A torn write is not a fault.
	Faults []*CorruptError
}

// Sound reports whether there are no faults.
func (r *Report) Sound() bool { return len(r.Faults) == 0 }

// SegmentReport describes one segment, including entries that were replaced later.
type SegmentReport struct {
	File       string // relative to the data directory
	Number     uint64
	Bytes      int64
	First      protocol.Index // index after the last entry when the segment was created
	Batches    int
	Entries    int
	HardStates int
	Bases      int
	Low, High  protocol.Position // the entries with the lowest and the highest index; zero: none
	// Unused means that a power loss restored this removed segment. Open would remove it again. It is not read.
	Unused bool
	// Bad is the offset of the first batch that does not verify, or -1. Faults and TornFile tell whether it is damage
	// or a torn write.
	Bad int64
}

// SnapshotReport is one snapshot file.
type SnapshotReport struct {
	File  string // relative to the data directory
	Bytes int64
	Meta  protocol.SnapshotMeta // zero if the head of the file is damaged
	// Configuration is the parsed Meta.Configuration, or nil if that is empty.
	Configuration *ConfigurationReport
	Use           string // newest, older, unused (Open would remove it), draft (incomplete, Open would remove it), damaged
}

// TermReport describes the successive entries of one term.
type TermReport struct {
	Term        protocol.Term
	First, Last protocol.Index
}

// RecordReport describes one record of the log.
type RecordReport struct {
	File   string
	Offset int64 // offset of the record's batch
	Text   string
}

// Inspect reads a whole data directory without changing it. It reports damage in the Report. It returns an error if
// there is no data directory, if it has another format version, or if reading fails. It holds a shared lock on the
// directory. visit, unless nil, is called for each record of the log.
func Inspect(dir string, visit func(RecordReport)) (*Report, error) {
	return InspectFor(anyVersions{}, dir, visit)
}

// InspectFor is like Inspect, and also checks the versions of a state machine's data, as Open does with Options.Versions.
func InspectFor(versions Versions, dir string, visit func(RecordReport)) (*Report, error) {
	return inspect(vfs.ReadOnlyDisk(), versions, dir, visit)
}

func inspect(files FS, versions Versions, dir string, visit func(RecordReport)) (report *Report, err error) {
	abs, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	i := &inspection{
		dir: &dataDir{fs: files, root: abs}, versions: versions, visit: visit,
		report: &Report{Dir: abs},
	}
	lock, err := files.Lock(i.dir.path(lockName))
	switch {
	case errors.Is(err, ErrLocked):
		i.report.Running = true
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, err
	default:
		defer func() { err = errors.Join(err, lock.Close()) }()
	}
	if err := i.run(); err != nil {
		return nil, fmt.Errorf("inspect data directory %s: %w", dir, err)
	}
	return i.report, nil
}

type inspection struct {
	dir        *dataDir
	directory  directoryID
	versions   Versions
	reappeared []uint64           // segments that Open would remove without reading them
	visit      func(RecordReport) // may be nil
	report     *Report
}

func (i *inspection) run() error {
	m, err := readMeta(i.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("it is not a data directory, or its creation was interrupted: %w", err)
	}
	if err == nil {
		if i.directory, err = m.directoryID(); err != nil {
			err = i.dir.corrupt(metaName, 0, err)
		}
	}
	if err != nil {
		return i.fault(err) // without the directory's id, nothing else can be verified
	}
	i.report.Cluster, i.report.Node, i.report.DirectoryID, i.report.Bootstrap = m.Cluster, m.Node, m.Directory, m.Bootstrap
	mark, applied, _, err := readMark(i.dir, i.directory)
	if err != nil {
		return err
	}
	i.report.MarkSegment, i.report.MarkOffset, i.report.Applied = mark.segment, mark.offset, applied
	unused, err := i.recover(mark)
	if err == nil {
		err = i.segments()
	}
	if err == nil {
		err = i.snapshots(unused)
	}
	return err
}

// fault adds a CorruptError to the report, and returns any other error.
func (i *inspection) fault(err error) error {
	corrupt, ok := errors.AsType[*CorruptError](err)
	if !ok {
		return err
	}
	for _, known := range i.report.Faults {
		if known.File == corrupt.File && known.Offset == corrupt.Offset {
			return nil
		}
	}
	i.report.Faults = append(i.report.Faults, corrupt)
	return nil
}

// recover reads what Open would recover. It returns the snapshot files that Open would remove.
func (i *inspection) recover(m mark) (unused []string, err error) {
	r := &recovery{
		dir: i.dir, logger: slog.New(slog.DiscardHandler), directory: i.directory, mark: m, versions: i.versions,
		log: recoveredLog{limit: defaultLogMemoryBytes}, places: &entryPlaces{},
	}
	err = r.read()
	if r.tail.segment != nil && err == nil {
		err = r.tail.segment.Close()
	}
	if err == nil {
		s := &snapshots{dir: i.dir, directory: i.directory, logger: r.logger}
		unused, err = s.load(r)
	}
	i.report.State, i.reappeared = r.state, r.reappeared
	for _, c := range r.log.configurations {
		i.report.Configurations = append(i.report.Configurations, parseConfiguration(c.Position(), c.Data))
	}
	first := r.log.floor() + 1
	for _, last := range r.log.terms.upTo(r.log.terms.last) {
		i.report.Terms = append(i.report.Terms, TermReport{last.Term, first, last.Index})
		first = last.Index + 1
	}
	for n := range r.state.Entries {
		r.state.Entries[n].Data = nil
	}
	if t := &r.tail; err == nil && t.size > t.end {
		i.report.TornFile, i.report.TornAt, i.report.TornSize = t.segment.name, t.end, t.size-t.end
	}
	return unused, i.fault(err)
}

// snapshots reads every snapshot file completely.
func (i *inspection) snapshots(unused []string) error {
	names, err := i.dir.fs.ReadDir(i.dir.path(snapDir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil // directories of older versions have no snapshots
	}
	if err != nil {
		return err
	}
	remove := map[string]bool{}
	for _, name := range unused {
		remove[name] = true
	}
	for _, name := range names {
		file := snapDir + "/" + name
		draft := file == savingName || file == receivingName
		if !isSnapshotName(name) && !draft {
			i.report.Ignored = append(i.report.Ignored, file)
			continue
		}
		s := SnapshotReport{File: file, Use: "draft"}
		if s.Bytes, err = i.dir.size(file); err != nil {
			return err
		}
		if !draft {
			if err := i.snapshot(&s, remove[file]); err != nil {
				return err
			}
		}
		i.report.Snapshots = append(i.report.Snapshots, s)
	}
	return nil
}

func (i *inspection) snapshot(s *SnapshotReport, unused bool) error {
	set := &snapshots{dir: i.dir, directory: i.directory}
	meta, err := set.check(s.File)
	if err == nil {
		s.Meta = meta
		err = set.verify(meta, i.versions)
	}
	if err == nil {
		err = i.snapshotConfiguration(s)
	}
	switch {
	case err != nil && s.Configuration == nil: // Open accepts a snapshot whose configuration cannot be parsed
		s.Use = "damaged"
	case s.Meta == i.report.State.Snapshot:
		s.Use = "newest"
	case unused:
		s.Use = "unused"
	default:
		s.Use = "older"
	}
	return i.fault(err)
}
