package view

import (
	"time"

	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/writegap"
	"whitewater/internal/runfolder"
)

// Figures are what a reader wants to know first about a Raft cluster. They are zero for a system that does not report them.
type Figures struct {
	HeartbeatPeak  int // to one peer in the busiest second
	HeartbeatLimit int
	IsRateJudged   bool // the run was held to that limit
	Committed      int  // the highest commit index
	Churn          *churn.Churn
	WriteGap       time.Duration // the longest time without an acknowledged write, of any system; 0: no client tried to write
}

// FiguresOf returns the figures of a run.
func FiguresOf(r runfolder.Result) Figures {
	return Figures{
		HeartbeatPeak: r.HeartbeatPeak, HeartbeatLimit: raft.HeartbeatLimit, IsRateJudged: r.JudgesHeartbeats(),
		Committed: r.Committed, Churn: r.Churn, WriteGap: r.WriteGap,
	}
}

// IsOverLimit reports whether a node sent too many heartbeats in a run that judges them.
func (f Figures) IsOverLimit() bool { return f.IsRateJudged && f.HeartbeatPeak > f.HeartbeatLimit }

// HeartbeatRemark explains why a figure above the limit has not failed the run. It is "" for other figures.
func (f Figures) HeartbeatRemark() string {
	if f.IsRateJudged || f.HeartbeatPeak <= f.HeartbeatLimit {
		return ""
	}
	return "not judged here; " + runfolder.WhoJudgesHeartbeats
}

// WriteGapText returns the longest time without an acknowledged write, as in "2.104 s".
func (f Figures) WriteGapText() string { return writegap.Text(f.WriteGap) }
