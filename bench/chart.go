package main

import (
	"fmt"
	"math"
	"slices"
)

// chart returns an SVG picture with one bar for each ratio that was measured.
func chart(goals []goal) []byte {
	const left, width, top, row = 410.0, 400.0, 60, 24 // pixels
	goals = slices.DeleteFunc(slices.Clone(goals), func(g goal) bool { return math.IsNaN(g.measured) })
	highest := 1.0
	for _, g := range goals {
		highest = max(highest, g.measured, g.limit)
	}
	scale, bottom := width/highest, top+row*len(goals)
	svg := fmt.Appendf(nil, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 880 %d" font-family="sans-serif" font-size="13">
<rect width="100%%" height="100%%" fill="white"/>
<text x="10" y="22" font-weight="bold">Operations per second, as a multiple of the peer's (dashed line). A black mark is the goal.</text>
<text x="10" y="42">The peer of raftnode is etcd. The peer of pkg/raft is the better of hashicorp/raft and dragonboat.</text>
`, bottom+10)
	for i, g := range goals {
		svg = fmt.Appendf(svg, `<g transform="translate(%v %d)"><text x="-8" y="13" text-anchor="end">%s</text>`, left, top+row*i, g.name)
		svg = fmt.Appendf(svg, `<rect width="%.1f" height="17" fill="#6baed6"/><rect x="%.1f" width="2" height="17"/>`, scale*g.measured, scale*g.limit-1)
		svg = fmt.Appendf(svg, `<text x="%.1f" y="13">%.2f</text></g>`+"\n", scale*max(g.measured, g.limit)+8, g.measured)
	}
	return fmt.Appendf(svg, `<path d="M%.1f %dV%d" stroke="#555" stroke-dasharray="3"/></svg>`+"\n", left+scale, top-6, bottom)
}
