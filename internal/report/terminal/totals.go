package terminal

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/writegap"
	"whitewater/internal/runfolder"
)

// Total is one figure of a whole run.
type Total struct{ Name, Text string }

// Totals sums up what Raft nodes have shown, and names the worst scenario for each figure. The scenarios that expect a failure are not
// in the sums. It returns nil for a system without raftnode's metrics.
func Totals(results []runfolder.Result) []Total {
	var measured, failing []runfolder.Result
	hasMetrics := false
	for _, r := range results {
		hasMetrics = hasMetrics || r.Committed > 0
		switch {
		case r.ExpectsFailure && !r.Interrupted:
			failing = append(failing, r)
		case r.ExpectsFailure: // it has had no chance to be caught
		case r.Committed > 0 || r.HeartbeatPeak > 0:
			measured = append(measured, r)
		}
	}
	totals := slices.Concat(heartbeatTotal(measured, len(failing) > 0), commitTotal(measured, len(failing) > 0), churnTotals(measured), writeGapTotal(measured))
	if hasMetrics && len(failing) > 0 {
		totals = append(totals, caughtTotal(failing))
	}
	return totals
}

func heartbeatTotal(results []runfolder.Result, leavesSomeOut bool) []Total {
	highest, names := worst(results, func(r runfolder.Result) int { return r.HeartbeatPeak })
	if len(names) == 0 {
		return nil
	}
	text := fmt.Sprintf("at most %d a second to one peer (limit %d)", highest.HeartbeatPeak, raft.HeartbeatLimit)
	if len(names) <= mostNamed {
		text += ", in " + where(names)
	} else if leavesSomeOut {
		text += ", with correct nodes"
	}
	isJudged := func(r runfolder.Result) bool { return r.HeartbeatPeak == highest.HeartbeatPeak && r.JudgesHeartbeats() }
	if highest.HeartbeatPeak > raft.HeartbeatLimit && !slices.ContainsFunc(results, isJudged) {
		text += "; not judged there, but " + runfolder.WhoJudgesHeartbeats
	}
	return []Total{{"heartbeats", text}}
}

// commitTotal counts only the scenarios that have a figure in the table. Nobody writes in the others.
func commitTotal(results []runfolder.Result, leavesSomeOut bool) []Total {
	results = slices.DeleteFunc(slices.Clone(results), func(r runfolder.Result) bool { return r.Committed == 0 })
	if len(results) == 0 {
		return nil
	}
	committed := 0
	for _, r := range results {
		committed += r.Committed
	}
	text := plural.Count(committed, "entry") + " in " + plural.Count(len(results), "scenario")
	if leavesSomeOut {
		text += " with correct nodes"
	}
	return []Total{{"commits", text}}
}

func churnTotals(results []runfolder.Result) []Total {
	results = slices.DeleteFunc(slices.Clone(results), func(r runfolder.Result) bool { return r.Churn == nil })
	if len(results) == 0 {
		return nil
	}
	var sum churn.Churn
	for _, r := range results {
		sum.LeaderChanges += r.Churn.LeaderChanges
		sum.WithoutWinner += r.Churn.WithoutWinner
	}
	elections := plural.Count(sum.LeaderChanges, "leader change") + " and " + plural.Count(sum.WithoutWinner, "election") + " without a winner"
	totals := []Total{{"election churn", elections}}
	if most, names := worst(results, func(r runfolder.Result) int { return r.Churn.Elections() }); len(names) > 0 {
		totals = append(totals, Total{"the most churn", plural.Count(most.Churn.Elections(), "election") + ", in " + where(names)})
	}
	leaderless := "never"
	if longest, names := worst(results, func(r runfolder.Result) int { return int(r.Churn.Leaderless) }); len(names) > 0 {
		leaderless = longest.Churn.LeaderlessText() + " at the longest, in " + where(names)
	}
	return append(totals, Total{"without a leader", leaderless})
}

func writeGapTotal(results []runfolder.Result) []Total {
	longest, names := worst(results, func(r runfolder.Result) int { return int(r.WriteGap) })
	if len(names) == 0 {
		return nil
	}
	return []Total{{"without a write", writegap.Text(longest.WriteGap) + " at the longest, in " + where(names)}}
}

func caughtTotal(failing []runfolder.Result) Total {
	caught, planted := 0, 0
	for _, r := range failing {
		if r.Verdict == check.Pass {
			caught++
		}
		if r.PlantedBug != "" {
			planted++
		}
	}
	text := fmt.Sprintf("%d of %d caught", caught, len(failing))
	if planted > 0 {
		text += fmt.Sprintf("; %d %s a planted bug", planted, plural.Agree(planted, "has", "have"))
	}
	return Total{"expected failures", text}
}

// worst returns a result with the highest figure, and the names of the scenarios that have it. There are none if no figure is above 0.
func worst(results []runfolder.Result, figure func(runfolder.Result) int) (highest runfolder.Result, names []string) {
	top := 0
	for _, r := range results {
		if figure(r) > top {
			top = figure(r)
			highest = r
			names = nil
		}
		if top > 0 && figure(r) == top {
			names = append(names, oneLine(r.Name()))
		}
	}
	return highest, names
}

// mostNamed is the largest tie whose scenarios are named.
const mostNamed = 2

// where names the scenarios that share a figure, or counts them if they are many.
func where(names []string) string {
	if len(names) > mostNamed {
		return fmt.Sprintf("each of %d scenarios", len(names))
	}
	return strings.Join(names, " and in ")
}
