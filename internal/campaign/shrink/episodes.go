package shrink

import (
	"slices"

	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// owners returns for each step the number of the episode that it belongs to, and how many episodes there are. An episode is a fault or an
// action of the system, with the steps that prepare it, end it, and wait after each of the two. Steps before the first have -1.
func (c candidate) owners() (owner []int, episodes int) {
	byName, current, pause := map[string]int{}, -1, -1
	for _, st := range c.steps {
		switch a := st.Action.(type) {
		case *step.Await, *step.Unpin, *step.Restart:
		case *step.Bind, *step.Start:
			current = episodes
		case *step.Pin: // it stands beside the step that has named its node
		case *step.Load:
			if *a == step.LoadBurst && pause >= 0 { // it ends the pause
				current, pause = pause, -1
			} else if *a == step.LoadPause || *a == step.LoadTrickle {
				current, pause = episodes, episodes
				episodes++
			}
		case *fault.Heal:
			current = byName[string(*a)]
		default:
			current, byName[st.Name] = episodes, episodes
			episodes++
		}
		owner = append(owner, current)
	}
	return owner, episodes
}

// begun returns the candidate without the faults that did not begin in a run.
func (c candidate) begun(names []string) candidate {
	owner, _ := c.owners()
	unused, last := map[int]bool{}, -1
	for i, st := range c.steps {
		if _, ok := st.Action.(stage.Fault); ok && slices.Contains(names, st.Name) {
			last = owner[i]
		} else if ok {
			unused[owner[i]] = true
		}
	}
	firstUnreached := len(c.steps)
	for episode := range unused {
		if episode > last {
			firstUnreached = min(firstUnreached, episode)
		}
	}
	return c.keeping(func(episode int) bool { return !unused[episode] && episode < firstUnreached })
}

// fewerEpisodes returns smaller candidates: none of the episodes, stretches of them without and with those that are active at their
// beginning, and all but one. The farther from the suspect a stretch ends, the more doubtful it is.
func (c candidate) fewerEpisodes(suspect string) (all []*guess) {
	owner, n := c.owners()
	end := n // of the stretches that end with the suspect
	if i := slices.IndexFunc(c.steps, func(st plan.Step) bool { return suspect != "" && st.Name == suspect }); i >= 0 {
		end = owner[i] + 1
	}
	if len(c.once) > 0 {
		later := c
		later.once = nil
		all = append(all, &guess{candidate: later, doubt: 1})
	}
	add := func(doubt int, keep func(int) bool) {
		all = append(all, &guess{candidate: c.keeping(keep), doubt: doubt})
	}
	stretch := func(doubt, from, to int) {
		add(doubt, func(e int) bool { return from <= e && e < to })
		if around := c.activeAt(from); to-from+len(around) < n {
			add(doubt, func(e int) bool { return from <= e && e < to || slices.Contains(around, e) })
		}
	}
	if n > 0 {
		add(2, func(int) bool { return false })
	}
	for size := 1; size < n && size <= few; size++ {
		for to := n; to >= size; to-- {
			stretch(1+2*max(to-end, end-to), to-size, to)
		}
	}
	for size := few + 2; size < n && size <= end; size += size / 2 {
		stretch(2, end-size, end)
	}
	for left := range n { // among many episodes, that gains little
		add(max(1, n-few), func(e int) bool { return e != left })
	}
	return all
}

// activeAt returns the episodes that have begun before one, and end after it has begun.
func (c candidate) activeAt(episode int) (active []int) {
	owner, _ := c.owners()
	for i := slices.Index(owner, episode); i >= 0 && i < len(owner); i++ {
		if c.steps[i].Key() == "heal" && owner[i] < episode {
			active = append(active, owner[i])
		}
	}
	return active
}
