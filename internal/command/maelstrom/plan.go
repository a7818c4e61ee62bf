package maelstrom

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver/registry"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/workload"
	"whitewater/pkg/chaos"
	"whitewater/pkg/harness/load"
)

const (
	nemesisPartition = "partition"
	nemesisOneWay    = "one-way"
	nemesisKill      = "kill"
	nemesisPause     = "pause"

	linKV = "lin-kv"

	// These are Maelstrom's: the time before the final reads, and how long a client waits for an answer.
	settle         = 10 * time.Second
	requestTimeout = 5 * time.Second

	maxFaults = 5000
)

func nemeses() []string { return []string{nemesisPartition, nemesisOneWay, nemesisKill, nemesisPause} }

func cutsLinks(nemesis string) bool { return nemesis == nemesisPartition || nemesis == nemesisOneWay }

func distributions() []string { return []string{"constant", "uniform", "exponential"} }

// delay returns the function that draws the latency of a message, in whole milliseconds as Maelstrom does; nil if there is none.
func (t *Test) delay(seed uint64) func() time.Duration {
	if t.latency == 0 {
		return nil
	}
	r := rand.New(rand.NewPCG(seed, 1))
	draw := map[string]func() int{
		"constant":    func() int { return t.latency },
		"uniform":     func() int { return r.IntN(2 * t.latency) },
		"exponential": func() int { return int(r.ExpFloat64() * float64(t.latency)) },
	}[t.latencyDist]
	return func() time.Duration { return time.Duration(draw()) * time.Millisecond }
}

// plan returns the scenario of one test.
func (t *Test) plan(seed uint64) (*plan.Plan, error) {
	w, err := workload.Named(registry.Spec{Driver: registry.NameMaelstrom, Workload: t.nodes.Workload}.DefaultWorkload())
	if err != nil {
		return nil, err
	}
	p := &plan.Plan{
		Name: t.nodes.Workload, Description: fmt.Sprintf("Maelstrom's workload %s for %d s.", t.nodes.Workload, t.timeLimit),
		Load: plan.LoadSpec{
			Off: t.rate == 0, Clients: t.clients, Rate: t.rate, Keys: t.keys, LikeJepsen: true, MaxTxnLength: t.length, MaxWritesPerKey: t.writes,
		},
		Expect: plan.Expect{OK: map[string]int{string(w.Operations[0].Kind): 1}, Availability: t.available},
	}
	timeout := requestTimeout
	if t.nodes.Workload == linKV {
		timeout = max(time.Second, 10*time.Duration(t.latency)*time.Millisecond)
		p.Load.Keys = cmp.Or(t.keys, max(1, t.clients/(2*t.nodes.Count)))
	} else if w.Clients(load.Options{}).Final != nil && !p.Load.Off {
		p.Load.Settle = yamlfile.Duration(settle)
	}
	p.Load.RequestTimeout, p.Load.Deadline = yamlfile.Duration(timeout), yamlfile.Duration(timeout)
	length := time.Duration(t.timeLimit) * time.Second
	p.Timeline = append(t.faults(rand.New(rand.NewPCG(seed, 2)), length),
		plan.Step{At: yamlfile.Duration(length), Action: new(step.Load("drain")), Within: yamlfile.Duration(timeout + settle)})
	return p.Checked()
}

// faults returns the steps of the nemesis. Times without and with a fault take turns, and each kind of fault comes at least once. The last
// fault outlasts the clients, so that no later write can repair what it has lost.
func (t *Test) faults(r *rand.Rand, length time.Duration) (steps []plan.Step) {
	kinds := slices.Compact(slices.Sorted(slices.Values(t.nemesis)))
	if len(kinds) == 0 {
		return nil
	}
	r.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
	count := min(maxFaults, max(len(kinds), int(math.Round(length.Seconds()/(2*t.interval)))))
	ends, sum := make([]float64, 2*count), 0.0
	for i := range ends {
		sum += 0.5 + r.Float64()
		ends[i] = sum
	}
	at := func(i int) yamlfile.Duration {
		return yamlfile.Duration(time.Duration(ends[i] / sum * float64(length)).Round(time.Millisecond))
	}
	for i := range count {
		kind := kinds[i%len(kinds)]
		name := fmt.Sprintf("%s-%d", kind, i+1)
		if steps = append(steps, plan.Step{Name: name, At: at(2 * i), Action: drawFault(r, kind, t.nodes.Count)}); i < count-1 {
			steps = append(steps, plan.Step{At: at(2*i + 1), Action: new(fault.Heal(name))})
		}
	}
	return steps
}

// drawFault hits as many nodes as Jepsen would: one, under a third, about half or, unless it cuts links, all.
func drawFault(r *rand.Rand, kind string, nodes int) stage.Fault {
	some := func(counts ...int) string { return fmt.Sprintf("%d all", max(1, counts[r.IntN(len(counts))])) }
	rest := selector.Of(selector.Rest)
	switch {
	case kind == nemesisKill:
		return &fault.Kill{Targeted: stage.On(some(1, (nodes-1)/3, (nodes-1)/2, nodes/2+1, nodes))}
	case kind == nemesisPause:
		return &fault.Pause{Targeted: stage.On(some(1, (nodes-1)/3, (nodes-1)/2, nodes/2+1, nodes))}
	case kind == nemesisOneWay:
		return &fault.Partition{Groups: []selector.Selector{selector.Of(some(1, nodes/2, nodes-1)), rest}, OneWay: chaos.OneWayPackets}
	case nodes >= 5 && r.IntN(4) == 0:
		return &fault.Partition{Shape: chaos.ShapeRing, Nodes: selector.Of(selector.All)}
	}
	return &fault.Partition{Groups: []selector.Selector{selector.Of(some(1, (nodes-1)/3, nodes/2)), rest}}
}
