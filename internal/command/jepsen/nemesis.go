package jepsen

import (
	"fmt"
	"strings"
	"time"

	"whitewater/internal/command/jepsen/edn"
	"whitewater/internal/report/view"
)

const maxFaults = 1000 // that the report shows

// nemesis collects the entries of the nemesis.
type nemesis struct {
	actions []action
	leftOut int
}

type action struct {
	f, value string // value is "" for nil
	invokes  bool
	stamp    float64
}

func (n *nemesis) add(e *entry, stamp float64) {
	if len(n.actions) == 2*maxFaults {
		n.leftOut++
		return
	}
	a := action{f: fmt.Sprintf("%.60s", word(e.f)), invokes: string(word(e.kind)) == "invoke", stamp: stamp}
	if e.value.Kind() != edn.Nil {
		a.value = fmt.Sprintf(" %.240s", e.value.Source())
	}
	n.actions = append(n.actions, a)
}

// course is what the actions mean. Jepsen writes each twice, when it begins and when it is done.
type course struct {
	faults  []view.Fault
	moments []view.Moment
	lasting []int  // indexes of the faults that have not ended
	begun   string // the action that is not done yet
}

func (n *nemesis) course(c *clock) *course {
	all := &course{faults: []view.Fault{}}
	for _, a := range n.actions {
		all.add(a, c.at(a.stamp))
	}
	for _, i := range all.lasting {
		all.faults[i].To = c.end()
	}
	return all
}

func (c *course) add(a action, at time.Duration) {
	f, text := a.f, "nemesis: "+a.f+a.value
	done := f != "" && f == c.begun && !a.invokes
	if c.begun = f; done {
		c.begun = ""
	}
	switch {
	case done && a.value != "": // the result says more than the request
		c.moments[len(c.moments)-1].Text = text
	case done:
	case c.end(f, at) || heals(f):
		c.moments = append(c.moments, view.Moment{At: at, Kind: "healed", Text: text})
	default:
		if f == "kill" || f == "pause" || strings.HasPrefix(f, "start") || strings.HasPrefix(f, "partition") {
			c.lasting = append(c.lasting, len(c.faults))
		}
		c.faults = append(c.faults, view.Fault{Name: f, Kind: "nemesis", Text: text, On: []string{}, From: at, To: at})
		c.moments = append(c.moments, view.Moment{At: at, Kind: "fault", Text: text})
	}
}

func heals(f string) bool {
	return strings.HasPrefix(f, "stop") || strings.HasPrefix(f, "heal") || strings.HasPrefix(f, "resume")
}

// end ends the faults that an action undoes, by the names that Jepsen's own nemeses use, and reports whether there were any.
func (c *course) end(f string, at time.Duration) bool {
	var lasting []int
	for _, i := range c.lasting {
		switch name := c.faults[i].Name; {
		case f == "heal", f == "stop", name == "pause" && f == "resume", name == "kill" && (f == "start" || f == "restart"),
			heals(f) && strings.HasSuffix(f, strings.TrimPrefix(name, "start")) && name != "start":
			c.faults[i].To = at
		default:
			lasting = append(lasting, i)
		}
	}
	ended := len(lasting) < len(c.lasting)
	c.lasting = lasting
	return ended
}
