package storage

import "whitewater/pkg/raft/protocol"

// Stats describes the size of a Log.
//
// Deprecated: Use the metrics of the log, or [Inspect].
type Stats struct {
	LogBytes  int64 // total size of all segments
	Segments  int
	Compacted protocol.Position // the log begins after this entry
	LastIndex protocol.Index    // the last durable entry
}

// Stats returns the size of the log. It waits for a running Persist.
//
// Deprecated: Use the metrics of the log, or [Inspect].
func (l *Log) Stats() Stats {
	s := l.stats()
	return Stats{LogBytes: s.logBytes, Segments: s.segments, Compacted: s.compacted, LastIndex: s.lastIndex}
}
