package shrink

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// candidate is a plan in the form in which it is reduced.
type candidate struct {
	base   plan.Plan     // without its timeline
	once   []plan.Step   // the steps that only the first start can have
	steps  []plan.Step   // one round
	length time.Duration // rounds begin for this long; 0: there is only one

	position int // among those that untilFailure runs
}

// candidateOf undoes [candidate.plan].
func candidateOf(p *plan.Plan) candidate {
	c := candidate{base: *p, steps: p.Timeline}
	if len(c.steps) > 0 {
		if f, ok := c.steps[0].Action.(stage.Early); ok && f.InFirstStart() {
			c.once, c.steps = c.steps[:1], c.steps[1:]
		}
	}
	if len(c.steps) == 1 && c.steps[0].Repeat != nil {
		c.length, c.steps = time.Duration(c.steps[0].Repeat.For), c.steps[0].Repeat.Steps
	}
	return c
}

// roundOps is how many operations a round must wait for if it ends with no wait of its own.
const roundOps = 10

func (c candidate) plan() (*plan.Plan, error) {
	p, steps := c.base, tidy(c.steps)
	if n := len(steps); n == 0 || awaitedOps(steps[n-1]) == 0 {
		steps = append(steps, plan.Step{Action: &step.Await{Ops: roundOps}})
	}
	if _, episodes := c.owners(); episodes == 0 { // only the load is left
		steps = []plan.Step{{Action: &step.Await{Ops: roundOps}, After: yamlfile.Duration(c.length)}}
	} else if c.length > 0 {
		if slices.ContainsFunc(steps, isLoad(step.LoadTrickle)) && !isLoad(step.LoadResume)(steps[0]) { // each round needs the full load
			steps = slices.Insert(steps, 0, plan.Step{Action: new(step.LoadResume)})
		}
		steps = []plan.Step{{Repeat: &plan.Repeat{For: yamlfile.Duration(c.length), Steps: steps}}}
	}
	p.Timeline = slices.Concat(c.once, steps)
	if !slices.ContainsFunc(c.steps, func(st plan.Step) bool { return st.Key() == "start" || st.Key() == "members" }) {
		p.Cluster.Spares = 0
	}
	p.Description = "Reduced by a hunt."
	return p.Checked()
}

func isLoad(change step.Load) func(plan.Step) bool {
	return func(st plan.Step) bool {
		l, ok := st.Action.(*step.Load)
		return ok && *l == change
	}
}

// awaitedOps returns for how many operations a step waits.
func awaitedOps(st plan.Step) int {
	if a, ok := st.Action.(*step.Await); ok {
		return a.Ops
	}
	return 0
}

// Faults counts the steps of a plan that begin a fault, and each entry of a list.
func Faults(p *plan.Plan) int { return faultsIn(p.Timeline) }

func faultsIn(steps []plan.Step) (n int) {
	plan.Walk(steps, func(st *plan.Step) {
		if _, ok := st.Action.(stage.Fault); ok {
			n += max(1, len(fault.RequestsOf(st.Action)))
		}
	})
	return n
}

// tidy removes what has no effect: names of nodes that no later step uses, and an unpin without a pin.
func tidy(steps []plan.Step) []plan.Step {
	var kept []plan.Step
	later := ""
	for i, st := range slices.Backward(steps) {
		if st.As != "" && !regexp.MustCompile(`\b`+st.As+`\b`).MatchString(later) { // a name has only letters and digits
			if st.As = ""; st.Key() == "bind" {
				continue
			}
		}
		if st.Key() == "unpin" && !pinnedAt(steps, i) {
			continue
		}
		text, _ := yamlfile.Write(st.Action) // Checked reports an action that cannot be written
		later += string(text)
		st.ID = "" // a draw needs none, and the nodes that a step picks need not stay the same
		kept = append(kept, st)
	}
	slices.Reverse(kept)
	return kept
}

// pinnedAt reports whether clients are pinned when a step begins. The pin may be from the round before.
func pinnedAt(steps []plan.Step, i int) bool {
	for _, st := range slices.Backward(slices.Concat(steps[i:], steps[:i])) {
		if key := st.Key(); key == "pin" || key == "unpin" {
			return key == "pin"
		}
	}
	return false
}

var episodeNumbers = regexp.MustCompile(`(\b[A-Z]|[a-z]-)[0-9]+\b`)

// shape is the same for candidates that differ only in names and times.
func (c candidate) shape() string {
	shape := ""
	for _, st := range slices.Concat(c.once, c.steps) {
		text, _ := yamlfile.Write(st.Action) // see tidy
		shape += fmt.Sprintln(st.Key(), episodeNumbers.ReplaceAllString(string(text), ""))
	}
	return shape
}

// simplification returns a simpler candidate, or false if it does not apply.
type simplification func(candidate) (candidate, bool)

// simplifications lists the ways to simplify a candidate without removing a fault.
func (c candidate) simplifications() []simplification {
	all := []simplification{
		oneRound,
		func(c candidate) (candidate, bool) {
			before := len(c.steps)
			c.steps = tidy(slices.DeleteFunc(slices.Clone(c.steps), func(st plan.Step) bool { return st.Key() == "pin" }))
			return c, len(c.steps) < before
		},
		reset(func(p *plan.Plan) *int { return &p.Cluster.Snapshots }),
	}
	all = append(all, knobs()...)
	for _, name := range c.base.Cluster.Vary {
		all = append(all, func(c candidate) (candidate, bool) {
			c.base.Cluster.Vary = slices.DeleteFunc(slices.Clone(c.base.Cluster.Vary), func(other string) bool { return other == name })
			if len(c.base.Cluster.Vary) == 0 {
				c.base.Cluster.Vary = nil
			}
			return c, true
		})
	}
	return all
}

func oneRound(c candidate) (candidate, bool) {
	changed := c.length > 0
	c.length = 0
	return c, changed
}

func fewerClients(c candidate) (candidate, bool) {
	c.base.Load.Clients /= 2
	c.base.Load.Readers /= 2
	c.steps = slices.Clone(c.steps)
	possible := c.base.Load.Clients > 0
	for i, st := range c.steps {
		if pin, ok := st.Action.(*step.Pin); ok {
			c.steps[i].Action = &step.Pin{Node: pin.Node, Clients: max(1, pin.Clients/2), Reads: pin.Reads}
			possible = c.base.Load.Clients > 1
		}
	}
	return c, possible
}

func shorter(c candidate) (candidate, bool) {
	c.length = (c.length / 2).Round(100 * time.Millisecond)
	return c, c.length >= time.Second
}
