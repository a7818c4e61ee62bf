package storage

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"

	"whitewater/pkg/raft/protocol"
)

// Open locks the data directory, creates it if it is missing, and returns its content. If it returns an error, it has
// not changed existing data. The errors are ErrLocked, ErrForeign, ErrVersion, a CorruptError, or an error of the file
// system.
func Open(options Options) (*Log, Recovered, error) {
	if err := options.Validate(); err != nil {
		return nil, Recovered{}, fmt.Errorf("storage options: %w", err)
	}
	options = options.withDefaults()
	log, found, err := open(options)
	if err != nil {
		return nil, Recovered{}, fmt.Errorf("open data directory %s: %w", options.Dir, err)
	}
	size := log.stats()
	options.Logger.Info("opened log", "node", options.NodeID, "term", found.State.Term, "index", size.lastIndex,
		"snapshot", found.State.Snapshot.Index, "bytes", size.logBytes, "segments", size.segments)
	return log, found, nil
}

func open(o Options) (log *Log, found Recovered, err error) {
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return nil, Recovered{}, err
	}
	v := &dataDir{fs: o.FS, root: dir, metrics: o.Metrics}
	for _, name := range []string{".", logDir, snapDir} {
		if err := v.makeDir(v.path(name)); err != nil {
			return nil, Recovered{}, err
		}
	}
	l := &Log{options: o, dir: v, batchTarget: batchTarget}
	defer func() {
		if err != nil {
			err = errors.Join(err, l.release())
		}
	}()
	if err := l.takeLock(); err != nil {
		return nil, Recovered{}, err
	}
	found, err = l.load()
	if err != nil {
		return nil, Recovered{}, err
	}
	return l, found, nil
}

func (l *Log) takeLock() error {
	h, err := l.dir.openOrCreate(lockName)
	if err != nil {
		return err
	}
	if err := h.Close(); err != nil {
		return err
	}
	l.lock, err = l.dir.fs.Lock(l.dir.path(lockName))
	if errors.Is(err, ErrLocked) {
		err = fmt.Errorf("%w: stop it, or use another directory", err)
	}
	return err
}

// load reads the locked directory, removes a torn write, and prepares the log for new batches.
func (l *Log) load() (Recovered, error) {
	m, err := readMeta(l.dir)
	isNew := errors.Is(err, fs.ErrNotExist)
	if isNew {
		m, err = l.initialise()
	}
	if err != nil {
		return Recovered{}, err
	}
	if err := m.checkOwner(l.options); err != nil {
		return Recovered{}, err
	}
	barred, conditions, err := readBar(l.dir, m)
	if err != nil {
		return Recovered{}, err
	}
	r := &recovery{
		dir: l.dir, logger: l.options.Logger, versions: l.options.Versions,
		log: recoveredLog{limit: l.options.LogMemoryBytes}, places: &l.places,
	}
	if r.directory, err = m.directoryID(); err != nil {
		return Recovered{}, l.dir.corrupt(metaName, 0, err)
	}
	var marked bool
	var applied protocol.Position
	if r.mark, applied, marked, err = readMark(l.dir, r.directory); err != nil {
		return Recovered{}, err
	}
	if !marked && !isNew {
		l.options.Logger.Info("the mark is missing or invalid", "file", l.dir.path(markName))
	}
	if err := r.read(); err != nil {
		return Recovered{}, err
	}
	l.segment = r.tail.segment // from here on, release closes it
	l.snapshots = &snapshots{dir: l.dir, directory: r.directory, logger: l.options.Logger, minFree: l.options.MinFreeBytes, reclaim: l.options.Reclaim}
	unused, err := l.snapshots.load(r)
	if err != nil {
		return Recovered{}, err
	}
	if l.mark, err = l.dir.openOrCreate(markName); err != nil {
		return Recovered{}, err
	}
	if l.applied.file, err = l.dir.open(markName); err != nil {
		return Recovered{}, err
	}
	found, err := r.repair()
	if err != nil {
		return Recovered{}, err
	}
	found.ClusterID, found.Bootstrap, found.State.Applied = m.Cluster, m.Bootstrap, applied
	found.Barred = barred && len(conditions) == 0
	found.BarredWith = conditions
	if err := l.snapshots.removeUnused(unused); err != nil {
		return Recovered{}, err
	}
	return found, l.resume(r, found.TornBytes)
}

// resume sets the state of the log after recovery.
func (l *Log) resume(r *recovery, torn int64) error {
	l.directory = r.directory
	l.number = r.tail.number
	l.offset = r.tail.end
	l.hard = r.state.HardState
	l.base = r.base
	l.base.reset = false
	l.terms = r.log.terms
	l.closed = r.closed
	l.places.synced(&l.terms, l.number, l.offset)
	l.snapshots.setLog(&l.terms)
	l.dir.metrics.recovered(torn)
	if err := l.writeMark(); err != nil {
		return err
	}
	if err := l.discard(r.reappeared); err != nil {
		return err
	}
	if err := l.drop(len(l.closed)); err != nil {
		return err
	}
	l.dir.metrics.holds(l.logBytes())
	return nil
}

// initialise creates a new data directory. It writes the file meta last. If a crash leaves no meta file, the next Open starts again.
func (l *Log) initialise() (meta, error) {
	v := l.dir
	var d directoryID
	if _, err := io.ReadFull(l.options.Rand, d[:]); err != nil {
		return meta{}, fmt.Errorf("create the directory's id: %w", err)
	}
	b := appendHeader(nil, header{directory: d, segment: 1, first: 1})
	b = appendBatch(b, place{d, 1, headerBytes}, batch{hard: &protocol.HardState{}})
	if err := l.checkUnused(int64(len(b))); err != nil {
		return meta{}, err
	}
	if err := v.writeFile(segmentName(1), b); err != nil {
		return meta{}, err
	}
	// An earlier attempt may have created the directories without making them durable.
	if err := errors.Join(v.syncDir(logDir), v.syncAbove()); err != nil {
		return meta{}, err
	}
	m := meta{Format: formatVersion, Cluster: l.options.ClusterID, Node: l.options.NodeID, Directory: d.String(), Bootstrap: l.options.bootstrap()}
	l.options.Logger.Info("made data directory", "node", m.Node, "cluster", m.Cluster, "directory", m.Directory)
	return m, writeMeta(v, m)
}

// checkUnused returns a CorruptError if the directory has a log or a snapshot. Such a directory is not new: it has lost its meta file, and
// must not be initialised.
func (l *Log) checkUnused(firstBytes int64) error {
	v := l.dir
	snaps, err := v.fs.ReadDir(v.path(snapDir))
	if err != nil {
		return err
	}
	lost := func(name string) error {
		return v.corrupt(metaName, 0, fmt.Errorf("meta is missing, but %s exists", v.path(name)))
	}
	names, err := v.fs.ReadDir(v.path(logDir))
	if err != nil {
		return err
	}
	for _, name := range snaps {
		if isSnapshotName(name) {
			return lost(snapDir + "/" + name)
		}
	}
	for _, name := range names {
		number, ok := segmentNumber(name)
		if !ok {
			continue
		}
		if number != 1 {
			return lost(segmentName(number))
		}
		h, err := v.open(segmentName(1))
		if err != nil {
			return err
		}
		size, err := h.Size()
		if err := errors.Join(err, h.Close()); err != nil {
			return err
		}
		if size > firstBytes {
			return lost(segmentName(1))
		}
	}
	return nil
}
