package protocol

import "slices"

// quorum is the set of voters, or in a joint configuration the old and the new set (§6). A decision needs a majority of each
// set.
type quorum [][]NodeID

// tally counts votes. An election is won with a majority of each set, and lost when so many voters of one set have rejected that a
// majority is impossible.
func (q quorum) tally(votes map[NodeID]bool) (won, lost bool) {
	won = true
	for _, voters := range q {
		granted, rejected := 0, 0
		for _, id := range voters {
			switch vote, ok := votes[id]; {
			case ok && vote:
				granted++
			case ok:
				rejected++
			}
		}
		majority := len(voters)/2 + 1
		won = won && granted >= majority
		lost = lost || rejected > len(voters)-majority
	}
	return won, lost
}

// reachedBy returns the highest value that a majority of each set has reached, in the order of compare.
func reachedBy[T any](q quorum, value func(NodeID) T, compare func(a, b T) int) T {
	var least T
	var few [7]T // enough for most clusters, without an allocation
	for i, voters := range q {
		values := few[:0]
		for _, id := range voters {
			values = append(values, value(id))
		}
		slices.SortFunc(values, compare)
		reached := values[len(values)-(len(voters)/2+1)]
		if i == 0 || compare(reached, least) < 0 {
			least = reached
		}
	}
	return least
}
