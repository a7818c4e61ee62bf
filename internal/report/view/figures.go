package view

import (
	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/runfolder"
)

// Figures are what a reader wants to know first about a Raft cluster. They are zero for a system that does not report them.
type Figures struct {
	HeartbeatPeak  int // to one peer in the busiest second
	HeartbeatLimit int
	Committed      int // the highest commit index
	Churn          *churn.Churn
}

// FiguresOf returns the figures of a run.
func FiguresOf(r runfolder.Result) Figures {
	return Figures{HeartbeatPeak: r.HeartbeatPeak, HeartbeatLimit: raft.HeartbeatLimit, Committed: r.Committed, Churn: r.Churn}
}

// IsOverLimit reports whether a node sent too many heartbeats.
func (f Figures) IsOverLimit() bool { return f.HeartbeatPeak > f.HeartbeatLimit }
