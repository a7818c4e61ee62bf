package churn

import (
	"fmt"
	"strings"
	"time"

	"whitewater/internal/base/plural"
)

// Churn has the three figures of a cluster.
type Churn struct {
	LeaderChanges int           `json:"leader_changes"`
	WithoutWinner int           `json:"elections_without_winner"`
	Leaderless    time.Duration `json:"longest_without_leader"` // the longest time without a leader
}

// Elections returns the number of elections after the first, won or not. The cluster with the most has the most churn.
func (c Churn) Elections() int { return c.LeaderChanges + c.WithoutWinner }

// String returns the figures in words. It leaves out the last two if they are 0.
func (c Churn) String() string {
	parts := []string{plural.Count(c.LeaderChanges, "leader change")}
	if c.WithoutWinner > 0 {
		parts = append(parts, plural.Count(c.WithoutWinner, "election")+" without a winner")
	}
	if c.Leaderless > 0 {
		parts = append(parts, "up to "+c.LeaderlessText()+" without a leader")
	}
	return strings.Join(parts, ", ")
}

// LeaderlessText returns the longest time without a leader, as in "0.004 s". All have one unit, so that a reader can compare them.
func (c Churn) LeaderlessText() string {
	if c.Leaderless == 0 {
		return "0 s"
	}
	return fmt.Sprintf("%.3f s", max(c.Leaderless, time.Millisecond).Seconds())
}

// Reign is a time in which one node led. Its times are those of the sightings.
type Reign struct {
	Node string `json:"node"`
	Term uint64 `json:"term"`
	From int64  `json:"from"`
	To   int64  `json:"to"`
}
