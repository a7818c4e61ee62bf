package raft

import (
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/kv"
)

// finalLog holds two views of a node's log at the end of the run: one fetched from the node, one rebuilt from its events.
type finalLog struct {
	final     check.Log
	reported  nodeLog
	explained bool // a snapshot explains why the log begins where it does
}

// holds reports whether the log has an entry. An entry before the log's beginning counts if it was committed and the node's
// events do not contradict it.
func (l *finalLog) holds(index, term uint64, committed map[uint64]commitReport) bool {
	if index >= l.final.First {
		e, held := l.final.At(index)
		return held && e.Term == term
	}
	reported := l.reported.at(index)
	return l.explained && committed[index].entry.Term() == term && (!reported.known || reported.entry.Term() == term)
}

// finalLogs checks that a majority of the members have the entry of each acknowledged write at the end of the run.
func finalLogs(r *check.Result) {
	if len(r.Run.Logs) == 0 {
		r.NotObserved("the final log of any node")
		return
	}
	logs, members, committed := collectFinalLogs(r), finalConfiguration(r.Run), committedEntries(r.Run)
	nodes := sortedKeys(logs)
	for _, op := range r.Run.History {
		if !kv.ChangedKey(op) || op.Index == 0 {
			continue
		}
		r.Judged++
		var holders nodeList
		for _, node := range nodes {
			if logs[node].holds(op.Index, op.Term, committed) {
				holders = append(holders, node)
			}
		}
		holdersAndMissing := slices.Clone(holders)
		for _, node := range r.Run.Nodes {
			if logs[node] == nil {
				holdersAndMissing = append(holdersAndMissing, node)
			}
		}
		switch {
		case holders.majorityOf(members):
		case holdersAndMissing.majorityOf(members):
			r.Unknown("the final logs of %s are missing, so it is not known whether a majority holds entry %d",
				plural.Count(len(r.Run.Nodes)-len(logs), "node"), op.Index)
			return
		default:
			who := holders.String()
			if len(holders) > 0 {
				who = "only " + who
			}
			r.Lose(op, 0, "%s was acknowledged as entry %d of term %d, but at the end %s had that entry; a majority of the members must have it (%v)",
				kv.CallText(op), op.Index, op.Term, who, members)
		}
	}
}

func collectFinalLogs(r *check.Result) map[string]*finalLog {
	logs := map[string]*finalLog{}
	for _, node := range r.Run.Nodes {
		final, fetched := r.Run.Logs[node]
		if !fetched {
			continue
		}
		l := &finalLog{final: final, explained: final.First <= 1}
		for e := range r.Run.EventsOf(node).All() {
			l.reported.apply(e)
			l.explained = l.explained || l.reported.compacted+1 == final.First
		}
		if !l.explained {
			r.Fail(0, node, "the final log of %s begins with entry %d, but no snapshot explains why earlier entries are gone", node, final.First)
		}
		logs[node] = l
	}
	return logs
}
