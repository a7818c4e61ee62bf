package terminal

import "slices"

// Part is a group of scenarios whose results are printed together.
type Part struct {
	Heading   string
	Scenarios []string // as for [Terminal.Started]
}

// parts puts the results of scenarios that run at the same time under their headings. It holds a result back until all earlier parts
// have ended. The zero value holds nothing back.
type parts struct {
	open []openPart // the first is being printed
}

type openPart struct {
	number  int      // counts from 0
	pending []string // scenarios without a result
	held    string   // not printed yet
	hasText bool     // besides its heading
}

// Divide makes a terminal print the results of a run in parts, and prints the first heading.
func Divide(t *Terminal, all ...Part) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i, part := range all {
		heading := part.Heading + "\n"
		if i > 0 {
			heading = "\n" + heading
		}
		t.parts.open = append(t.parts.open, openPart{number: i, pending: slices.Clone(part.Scenarios), held: heading})
	}
	t.print(t.parts.release())
}

// numberOf returns the number of the part that waits for a scenario, or 0 if there is none.
func (p *parts) numberOf(scenario string) int {
	for _, part := range p.open {
		if slices.Contains(part.pending, scenario) {
			return part.number
		}
	}
	return 0
}

// add takes a text about a scenario, and returns what can be printed now. "isLast" says that the scenario has ended.
func (p *parts) add(scenario, text string, isLast bool) string {
	for i := range p.open {
		part := &p.open[i]
		at := slices.Index(part.pending, scenario)
		if at < 0 {
			continue
		}
		part.held += text
		part.hasText = true
		if isLast {
			part.pending = slices.Delete(part.pending, at, at+1)
		}
		return p.release()
	}
	return text
}

// release returns the held text of the parts that have ended, and of the first that has not.
func (p *parts) release() (text string) {
	for len(p.open) > 0 {
		first := &p.open[0]
		text += first.held
		first.held = ""
		if len(first.pending) > 0 {
			break
		}
		p.open = p.open[1:]
	}
	return text
}

// end returns all held text. Scenarios that were left out never get a result, and a part without any needs no heading.
func (p *parts) end() string {
	p.open = slices.DeleteFunc(p.open, func(part openPart) bool { return !part.hasText })
	for i := range p.open {
		p.open[i].pending = nil
	}
	return p.release()
}
