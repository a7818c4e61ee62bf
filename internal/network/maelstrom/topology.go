package maelstrom

import (
	"fmt"
	"slices"
	"strings"
)

// Topologies returns the names of Maelstrom's topologies. The first is the default.
func Topologies() []string {
	return []string{"grid", "line", "total", "tree", "tree2", "tree3", "tree4"}
}

// Topology returns the neighbours of each node, in the order in which Maelstrom lists them.
func Topology(name string, nodes []string) (map[string][]string, error) {
	var near func(i int) []int // may include positions that no node has
	switch name {
	case "grid":
		near = onGrid(len(nodes))
	case "line":
		near = func(i int) []int { return []int{i - 1, i + 1} }
	case "total":
		near = func(i int) []int { return slices.Delete(span(0, len(nodes)), i, i+1) }
	case "tree", "tree2":
		near = inTree(2)
	case "tree3":
		near = inTree(3)
	case "tree4":
		near = inTree(4)
	default:
		return nil, fmt.Errorf("unknown topology %q: choose from %s", name, strings.Join(Topologies(), ", "))
	}
	return neighbours(nodes, near), nil
}

// Grid arranges the nodes in a square grid, row by row, and returns the neighbours of each, in the order of the nodes.
func Grid(nodes []string) map[string][]string {
	near := onGrid(len(nodes))
	return neighbours(nodes, func(i int) []int { return slices.Sorted(slices.Values(near(i))) })
}

func neighbours(nodes []string, near func(int) []int) map[string][]string {
	all := map[string][]string{}
	for i, node := range nodes {
		all[node] = []string{}
		for _, j := range near(i) {
			if j >= 0 && j < len(nodes) {
				all[node] = append(all[node], nodes[j])
			}
		}
	}
	return all
}

// onGrid returns the positions below, above, to the right and to the left.
func onGrid(nodes int) func(int) []int {
	side := 1
	for side*side < nodes {
		side++
	}
	return func(i int) []int {
		near := []int{i + side, i - side}
		if i%side < side-1 {
			near = append(near, i+1)
		}
		if i%side > 0 {
			near = append(near, i-1)
		}
		return near
	}
}

// inTree returns the positions of the parent and the children. The tree is filled level by level.
func inTree(children int) func(int) []int {
	return func(i int) []int { return append([]int{(i+children-1)/children - 1}, span(i*children+1, children)...) }
}

func span(first, count int) []int {
	all := make([]int, count)
	for i := range all {
		all[i] = first + i
	}
	return all
}
