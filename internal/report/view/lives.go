package view

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
)

// lives knows when the processes of the nodes ended, and what their logs held until then.
type lives struct {
	result runfolder.Result
	took   time.Duration
	events map[string][]observe.Event // by node; only those that a digest keeps
}

// since converts CLOCK_MONOTONIC to a time of the run.
func (l *lives) since(mono int64) time.Duration { return time.Duration(mono - l.result.Start) }

// exit returns the time at which a node's process ended. "last" is the time of its last event, and "next" is the time of the next start, or
// 0. If no kill or exit was recorded, the result is the time of the last event, or the end of the run if the process was still running.
func (l *lives) exit(node string, last, next int64) int64 {
	ended := last
	if events := l.events[node]; next == 0 && events[len(events)-1].Event != observe.EventStop {
		ended = max(last, l.result.Clock+int64(l.took)) // it ran until the harness ended it
	}
	for _, f := range l.result.Faults {
		if f.Kills() && slices.Contains(f.Nodes, node) && f.From > last && (next == 0 || f.From < next) {
			return f.From
		}
	}
	for _, exit := range l.exits(node) {
		if exit > last && (next == 0 || exit < next) {
			return exit
		}
	}
	return ended
}

// exits returns the times at which a node exited by itself.
func (l *lives) exits(node string) []int64 {
	for _, f := range l.result.Findings {
		if f.Check == "node-exit" && f.Node == node {
			return append([]int64{f.When}, f.Later...)
		}
	}
	return nil
}

// forgot returns how many durable entries a node had lost when it restarted at the given time.
func (l *lives) forgot(node string, at time.Duration) int {
	durable := uint64(0)
	for _, e := range l.events[node] {
		switch {
		case e.Event == observe.EventStart && l.since(e.Mono) >= at:
			return int(max(durable, e.Last) - e.Last)
		case e.Event == observe.EventDurable, e.Event == observe.EventAppend && e.Durable, e.Event == observe.EventStart:
			durable = e.Last
		case e.Event == observe.EventTruncate:
			durable = min(durable, e.From-1)
		}
	}
	return 0
}

// lastSeen says which nodes had the entry of an operation in their log, and what became of it.
func (l *lives) lastSeen(op Operation, all []string) string {
	var fates []string
	nodes := map[string][]string{} // the key is the text returned by l.held
	kept := 0
	for _, n := range all {
		fate, last := l.held(n, op.Index, op.Term)
		if last {
			kept++
		}
		if fate != "" && nodes[fate] == nil {
			fates = append(fates, fate)
		}
		nodes[fate] = append(nodes[fate], n)
	}
	if len(fates) == 0 || op.Index == 0 {
		return ""
	}
	var parts []string
	for _, fate := range fates {
		text := list(nodes[fate]) + " " + fate
		if len(nodes[fate]) > 1 {
			text = strings.Replace(text, "until it ", "until they ", 1)
		}
		parts = append(parts, text)
	}
	seen := "in the log of " + strings.Join(parts, ", and of ") + "."
	if kept > 0 && 2*kept <= len(all) {
		seen += " That is not enough: the cluster keeps a write only if a majority of the nodes has it."
	}
	return seen
}

// held describes how long an entry stayed in a node's log, as in "until the end". The text is "" if the node never had the entry. "last" is
// true if the entry was still there when the node's final process ended.
func (l *lives) held(node string, index, term uint64) (text string, last bool) {
	holds := false
	events := l.events[node]
	for i, e := range events {
		switch {
		case e.Event == observe.EventAppend && e.First <= index && index <= e.Last:
			holds = e.Entries[index-e.First].Term() == term
			if holds {
				text = "until the end"
			}
		case !holds:
		case e.Event == observe.EventTruncate && e.From <= index:
			text, holds = fmt.Sprintf("until %s, when a new leader replaced that part of the log", precise(l.since(e.Mono))), false
		case e.Event == observe.EventStart && e.Last < index, e.Event == observe.EventWipe:
			text, holds = fmt.Sprintf("until it went down at %s", precise(l.since(l.exit(node, events[max(i, 1)-1].Mono, e.Mono)))), false
		}
	}
	if !holds {
		return text, false
	}
	for _, exit := range l.exits(node) {
		if exit >= events[len(events)-1].Mono {
			return "until it stopped by itself at " + precise(l.since(exit)), true
		}
	}
	return text, true
}

func precise(t time.Duration) string { return fmt.Sprintf("%.2f s", t.Seconds()) }
