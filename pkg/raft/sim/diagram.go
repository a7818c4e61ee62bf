package sim

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/pkg/raft/protocol"
)

// The size of a diagram, in characters.
const (
	pageLines = 60 // at most
	pageWidth = 110
	fewLines  = 35 // less important steps are shown only if the diagram then fits in this many lines
)

// Diagram draws a run as a space-time diagram in text: a column for each node and one for the clients, time downwards,
// messages as arrows. It fits on a page of 60 lines with 110 columns. Steps that did not lead to the failure are left out
// first, then the oldest ones.
func Diagram(steps []Step, nodes []protocol.NodeID) string {
	all := moments(upToFailure(steps))
	rankAll(all)
	for _, least := range []rank{aside, related, decisive} {
		most := fewLines
		if least == decisive {
			most = pageLines
		}
		if lines := draw(all, keep(all, least), nodes); len(lines) <= most {
			return page(lines)
		}
	}
	for kept := keep(all, decisive); ; {
		lines := draw(all, kept, nodes)
		excess := len(lines) - pageLines
		if excess <= 0 {
			return page(lines)
		}
		kept = dropOldest(kept, excess)
	}
}

func page(lines []string) string { return strings.Join(lines, "\n") + "\n" }

// upToFailure drops the steps that are later than the failure. Steps at the same instant led to the failure, so they are put before it.
func upToFailure(steps []Step) []Step {
	i := slices.IndexFunc(steps, isFailure)
	if i < 0 {
		return steps
	}
	failure := steps[i]
	end := i + 1
	for end < len(steps) && steps[end].At == failure.At {
		end++
	}
	return slices.Concat(steps[:i], steps[i+1:end], []Step{failure})
}

func keep(all []*moment, least rank) []*moment {
	return slices.DeleteFunc(slices.Clone(all), func(m *moment) bool { return m.rank < least })
}

// dropOldest leaves out n moments: those of the lowest rank, and of these the oldest.
func dropOldest(kept []*moment, n int) []*moment {
	order := slices.Clone(kept)
	slices.SortStableFunc(order, func(a, b *moment) int { return cmp.Compare(a.rank, b.rank) })
	dropped := order[:min(n, len(order)-1)]
	return slices.DeleteFunc(slices.Clone(kept), func(m *moment) bool { return slices.Contains(dropped, m) })
}
