package terminal

import (
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/churn"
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
	totals := slices.Concat(heartbeatTotal(measured, failing), commitTotal(measured, len(failing) > 0), churnTotals(measured))
	if hasMetrics && len(failing) > 0 {
		totals = append(totals, caughtTotal(failing))
	}
	return totals
}

func heartbeatTotal(measured, failing []runfolder.Result) []Total {
	peak := func(r runfolder.Result) int { return r.HeartbeatPeak }
	highest, where := worst(measured, peak)
	if where == "" {
		return nil
	}
	text := fmt.Sprintf("%d to one peer in the busiest second (limit %d), in %s", highest.HeartbeatPeak, raft.HeartbeatLimit, where)
	if broken, where := worst(failing, peak); broken.HeartbeatPeak > raft.HeartbeatLimit {
		text += fmt.Sprintf("; %d in %s, which must fail", broken.HeartbeatPeak, where)
	}
	return []Total{{"heartbeats", text}}
}

func commitTotal(results []runfolder.Result, leavesSomeOut bool) []Total {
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
	if most, where := worst(results, func(r runfolder.Result) int { return r.Churn.Elections() }); where != "" {
		elections += fmt.Sprintf("; the most (%d) in %s", most.Churn.Elections(), where)
	}
	leaderless := "never"
	if longest, where := worst(results, func(r runfolder.Result) int { return int(r.Churn.Leaderless) }); where != "" {
		leaderless = longest.Churn.LeaderlessText() + " at the longest, in " + where
	}
	return []Total{{"election churn", elections}, {"without a leader", leaderless}}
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
	return Total{"expected failures", fmt.Sprintf("%d of %d caught; %d %s a planted bug", caught, len(failing), planted, plural.Agree(planted, "has", "have"))}
}

// worst returns a result with the highest figure, and says which scenarios have it. That text is "" if no figure is above 0.
func worst(results []runfolder.Result, figure func(runfolder.Result) int) (highest runfolder.Result, where string) {
	var names []string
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
	switch len(names) {
	case 0:
		return highest, ""
	case 1:
		return highest, names[0]
	case 2:
		return highest, names[0] + " and " + names[1]
	}
	return highest, fmt.Sprintf("%s and %d others", names[0], len(names)-1)
}
