package observer

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/evidence/observe"
)

// judge returns the findings, in the order in which they are printed.
func judge(ctx context.Context, seen *observation) []check.Finding {
	findings := coverage(seen)
	if len(seen.run.Nodes) == 0 {
		return findings
	}
	findings = append(findings, health(seen), leadership(seen))
	for _, c := range raft.With() {
		switch c.Name {
		case "heartbeat-rate":
			findings = append(findings, heartbeats(seen, c.Judge(ctx, seen.run)))
		case "commit-progress":
			findings = append(findings, withFailedWrites(progress(seen, c.Judge(ctx, seen.run)), seen.writes))
		case "applied-behind-commit":
			findings = append(findings, indexOrder(seen, c.Judge(ctx, seen.run)))
		case "commit-monotonic", "election-safety", "term-monotonic":
			findings = append(findings, c.Judge(ctx, seen.run))
		}
	}
	return findings
}

func finding(name string, verdict check.Verdict, format string, args ...any) check.Finding {
	return check.Finding{Check: name, Verdict: verdict, Summary: fmt.Sprintf(format, args...)}
}

// coverage names each node that was not seen all the time. It may have broken any rule.
func coverage(seen *observation) []check.Finding {
	var gaps []check.Finding
	gap := func(format string, args ...any) {
		gaps = append(gaps, finding("nodes", check.Unknown, format, args...))
	}
	for _, n := range seen.nodes {
		samples := seen.run.Samples[n.name]
		failed := slices.DeleteFunc(slices.Clone(samples), func(s observe.Sample) bool { return s.Err == "" })
		if n.err != nil {
			gap("%s did not answer at %s (%s): start it, or correct the address", n.name, n.url, cause(n.err.Error()))
		} else if n.isStranger {
			gap("%s at %s was not watched, because it belongs to a second cluster", n.name, n.url)
		} else if len(failed) > 0 {
			gap("%s did not answer %d of %s, first at %s (%s)",
				n.name, len(failed), plural.Count(len(samples), "scrape"), seen.run.Offset(failed[0].Mono), cause(failed[0].Err))
		}
	}
	for _, member := range seen.members {
		if !slices.ContainsFunc(seen.nodes, func(n node) bool { return n.name == member }) {
			gap("the member %s answered at none of the addresses: give the address of each member", member)
		}
	}
	if seen.interrupted {
		gap("interrupted after %.1fs", time.Duration(seen.run.End-seen.run.Start).Seconds())
	}
	if len(gaps) > 0 {
		return gaps
	}
	return []check.Finding{finding("nodes", check.Pass, "every member answered every scrape")}
}

// health has the problems that raftnode status names at the end. They break no rule, and the user's faults may be their cause.
func health(seen *observation) check.Finding {
	if seen.cluster == nil {
		return finding("health", check.Unknown, "no node answered at the end")
	}
	problems := slices.Clone(seen.cluster.Problems)
	for i := range problems {
		problems[i] = strings.TrimSuffix(problems[i], ".")
	}
	f := finding("health", check.Pass, "the nodes are one cluster, which can commit")
	if !seen.cluster.Works() {
		f = finding("health", check.Unknown, "%s", problems[0])
		problems = problems[1:]
	}
	f.Notes = problems
	return f
}

// leadership keeps a cluster without a leader from passing, although it breaks no rule.
func leadership(seen *observation) check.Finding {
	leader := seen.leader()
	if leader == "" {
		return finding("leader", check.Unknown, "no leader was seen with a majority at the end; %v", seen.churn)
	}
	if seen.churn.Leaderless == 0 { // no outage is proven, so the bound is no warning
		return finding("leader", check.Pass, "a majority follows %s at the end; %v", leader, seen.churn)
	}
	f := finding("leader", check.Pass, "a majority follows %s at the end; %s", leader, seen.churn.ElectionsText())
	f.Notes = []string{"the longest time without a leader was " + seen.churn.LeaderlessText()}
	return f
}

// heartbeats corrects the finding for a cluster of one node. Without events, the check assumes that each node has peers.
func heartbeats(seen *observation, f check.Finding) check.Finding {
	if len(seen.members) == 1 && f.Verdict == check.Unknown {
		return finding(f.Check, check.NotObserved, "a single node sends no heartbeats")
	}
	return f
}

// indexOrder corrects a pass that means nothing. A lab's node cannot see its log, and takes the applied index for the commit index.
func indexOrder(seen *observation, f check.Finding) check.Finding {
	if f.Verdict == check.Pass && !seen.hasSeen(lastIndexMetric) {
		return finding(f.Check, check.NotObserved, "the nodes do not report the indexes of their logs")
	}
	return f
}

// progress tells an idle cluster from one that cannot commit. The check cannot, because it has no history of the clients.
func progress(seen *observation, f check.Finding) check.Finding {
	before := seen.commitAt(seen.run.Start)
	after := seen.commitAt(seen.run.End)
	leader := seen.leader()
	switch {
	case seen.writes.lastErr != nil:
		return finding(f.Check, check.Unknown, "after %s, %v", plural.Count(seen.writes.acknowledged, "acknowledged write"), seen.writes.lastErr)
	case leader == "":
		return finding(f.Check, check.Unknown, "the commit index is %.0f, and cannot advance without a leader", after)
	case overdueIndex(seen, leader) > after:
		return finding(f.Check, check.Unknown, "the commit index stays at %.0f, although the leader %s has further entries", after, leader)
	case after == before:
		return finding(f.Check, check.NotObserved, "nothing was committed meanwhile: --write KEY tests whether writes commit")
	case f.Verdict == check.Pass:
		f.Measured = fmt.Sprintf("the commit index advanced from %.0f to %.0f", before, after)
	}
	return f
}

// withFailedWrites names the writes that failed, also if later ones succeeded.
func withFailedWrites(f check.Finding, w writes) check.Finding {
	if w.failed > 0 {
		f.Notes = append(f.Notes, fmt.Sprintf("%d of %s failed, and none was acknowledged for up to %.1f s; the first error: %v",
			w.failed, plural.Count(w.failed+w.acknowledged, "write"), w.longestGap.Seconds(), w.firstErr))
	}
	return f
}

// overdueIndex returns the leader's last index at a time so long before the end that this entry should be committed by then.
func overdueIndex(seen *observation, leader string) float64 {
	due := seen.run.End - min(int64(patience), (seen.run.End-seen.run.Start)/2)
	index := 0.0
	for _, s := range seen.run.Samples[leader] {
		if s.Err == "" && s.End() <= due {
			index = s.Series[lastIndexMetric]
		}
	}
	return min(index, seen.final(leader)[lastIndexMetric]) // another leader may have truncated its log
}
