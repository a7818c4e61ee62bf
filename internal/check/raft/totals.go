package raft

import "whitewater/internal/evidence/observe"

// electionsWon is the series that counts the elections that a process has won.
const electionsWon = `raft_elections_finished_total{kind="vote",outcome="won"}`

// Committed returns the highest commit index in the samples.
func Committed(byNode map[string][]observe.Sample) int {
	highest := 0.0
	for _, samples := range byNode {
		for _, s := range samples {
			highest = max(highest, s.Series["raft_commit_index"])
		}
	}
	return int(highest)
}

// ElectionsWon returns how many elections the nodes have won, by their own counters. A counter begins at 0 in each process.
func ElectionsWon(byNode map[string][]observe.Sample) int {
	total := 0.0
	for _, samples := range byNode {
		byProcess := map[float64]float64{}
		for _, s := range samples {
			byProcess[s.Start] = max(byProcess[s.Start], s.Series[electionsWon])
		}
		for _, won := range byProcess {
			total += won
		}
	}
	return int(total)
}
