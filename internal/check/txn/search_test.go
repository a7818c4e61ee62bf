package txn

import (
	"math/rand/v2"
	"slices"
	"testing"

	"whitewater/internal/check/checktest"
)

// eachCycle visits every simple cycle that continues a path.
func eachCycle(edges, path []edge, visit func([]edge)) {
	end := path[len(path)-1].to
	if end == path[0].from {
		visit(path)
		return
	}
	for _, e := range edges {
		if e.from == end && !slices.ContainsFunc(path, func(p edge) bool { return p.to == e.to }) {
			eachCycle(edges, append(path, e), visit)
		}
	}
}

func TestSearch_AgreesWithAllCycles(t *testing.T) {
	const nodes = 7
	for seed := range checktest.Seeds(5000) {
		random := rand.New(rand.NewPCG(seed, 0))
		g := graph{nodes: nodes}
		for range 12 {
			e := []edge{{kind: ww}, {kind: wr}, {kind: rw}, {kind: rw}, {kind: rw}, {kind: precedes, order: realTimeOrder}}[random.IntN(6)]
			if e.from, e.to = random.Int32N(nodes), random.Int32N(nodes); e.kind != precedes || e.from < e.to {
				g.add(e)
			}
		}
		var all []Anomaly
		edges := slices.Clone(g.edges)
		for _, first := range edges {
			eachCycle(edges, []edge{first}, func(cycle []edge) {
				c, o := classOf(cycle)
				all = append(all, Anomaly{from: strength{c.level(), o}})
			})
		}
		a := analysis{History: &History{txns: make([]Txn, nodes), ops: []op{{}}, names: []string{"x"}}, graph: g}
		a.findCycles(t.Context())
		want, _ := classify(all)
		if got, _ := classify(a.anomalies); !slices.Equal(got, want) {
			t.Fatalf("seed %d: ruled out %v, want %v", seed, got, want)
		}
	}
}
