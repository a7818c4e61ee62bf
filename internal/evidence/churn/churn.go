package churn

import (
	"fmt"
	"time"

	"whitewater/internal/base/plural"
)

// Churn has the three figures of a cluster.
type Churn struct {
	LeaderChanges int           `json:"leader_changes"`
	WithoutWinner int           `json:"elections_without_winner"`
	Leaderless    time.Duration `json:"longest_without_leader"` // the longest time without a leader

	// MayLackWinners says that a node may have won an election that no sample shows, because it ended before the next one. Then
	// LeaderChanges is a lower bound, and WithoutWinner an upper one.
	MayLackWinners bool `json:"may_lack_winners,omitempty"`
	// LeaderlessAtMost is set if the time without a leader comes from samples. Then Leaderless is its lower bound.
	LeaderlessAtMost time.Duration `json:"longest_without_leader_at_most,omitempty"`
}

// Elections returns the number of elections after the first, won or not. The cluster with the most has the most churn.
func (c Churn) Elections() int { return c.LeaderChanges + c.WithoutWinner }

// String returns the figures in words. It leaves out the last two if they are 0.
func (c Churn) String() string {
	switch {
	case c.LeaderlessAtMost > 0:
		return c.ElectionsText() + ", " + c.LeaderlessText() + " without a leader"
	case c.Leaderless > 0:
		return c.ElectionsText() + ", up to " + c.LeaderlessText() + " without a leader"
	}
	return c.ElectionsText()
}

// ElectionsText returns the two counts in words. It leaves out the second if that is 0.
func (c Churn) ElectionsText() string {
	changes := plural.Count(c.LeaderChanges, "leader change")
	withoutWinner := plural.Count(c.WithoutWinner, "election") + " without a winner"
	switch {
	case c.MayLackWinners:
		return "at least " + changes + ", at most " + withoutWinner
	case c.WithoutWinner > 0:
		return changes + ", " + withoutWinner
	}
	return changes
}

// LeaderlessText returns the longest time without a leader, as in "0.004 s". All have one unit, so that a reader can compare them.
// A time from samples reads "0.8 to 1.2 s", or "at most 0.3 s".
func (c Churn) LeaderlessText() string {
	const tenth = 100 * time.Millisecond
	atLeast := c.Leaderless.Truncate(tenth)
	atMost := (c.LeaderlessAtMost + tenth - 1).Truncate(tenth)
	switch {
	case atMost > 0 && atLeast > 0:
		return fmt.Sprintf("%.1f to %.1f s", atLeast.Seconds(), atMost.Seconds())
	case atMost > 0:
		return fmt.Sprintf("at most %.1f s", atMost.Seconds())
	case c.Leaderless == 0:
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
