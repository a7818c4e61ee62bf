package campaign

import (
	"slices"
	"time"

	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
)

// Progress is the current state of a campaign.
type Progress struct {
	findings.Progress
	List     listed.Progress
	Left     time.Duration // of the search
	Runs     int
	Unknown  int
	Known    int // runs that failed in a known way
	UnderWay int // runs
	InDoubt  int // those of them whose plan is being repeated

	Aims, Tried int           // the known faults at requests, and how many of these have hit
	Rest        time.Duration // about how long the others take; 0: not known

	Usual time.Duration // how long the quickest run took to get a verdict; 0: none has yet
	Doing []Activity    // the oldest first
}

// Listed says how large a checklist is.
type Listed struct {
	Faults int
	Start  time.Duration // of the system
	Suite  time.Duration // one pass; 0: there is none
	Length time.Duration // an estimate for the whole list

	Selection  runfolder.Selection
	NotCovered []blindspot.Spot
	Since      *Since // nil: there is no earlier list
}

// Since counts the faults that come first because of an earlier list.
type Since struct {
	Findings, Changed int
	HasUnblamed       bool // that list had a failure without a fault
}

// Activity is a run that is under way.
type Activity struct {
	stage.Progress
	Name  string // such as "run 7"; "": it serves the shrinking or the control of a failure
	Began time.Time
}

// Follow lists a run in the progress until done is called. The run must call report.
func (c *Campaign) Follow(name string) (report func(stage.Progress), done func()) {
	a := &Activity{Name: name, Began: time.Now()}
	c.Lock()
	defer c.Unlock()
	c.activities = append(c.activities, a)
	report = func(now stage.Progress) {
		c.Lock()
		defer c.Unlock()
		if now.Purpose != a.Purpose { // a follow-up has begun
			a.Began = time.Now()
		}
		a.Progress = now
	}
	done = func() {
		c.Lock()
		defer c.Unlock()
		c.activities = slices.DeleteFunc(c.activities, func(other *Activity) bool { return other == a })
	}
	return report, done
}

// Progress returns the present one. Any goroutine may call it.
func (c *Campaign) Progress() Progress {
	c.Lock()
	defer c.Unlock()
	p := c.progress
	p.Progress = c.Findings.Progress()
	p.Left = max(0, c.For-c.Elapsed())
	p.Aims = len(c.Knowledge.requests.aims)
	p.Tried = c.Knowledge.requests.tried()
	if gained := p.Tried - c.triedBefore; gained > 0 {
		p.Rest = (c.Elapsed() - c.searchedBefore - c.starts.costly()) * time.Duration(p.Aims-p.Tried) / time.Duration(gained)
	}
	if !c.Stop.IsZero() {
		p.Left = min(p.Left, max(0, time.Until(c.Stop)))
	}
	if c.ListProgress != nil {
		p.List = c.ListProgress()
	}
	p.Usual = c.quickest
	p.InDoubt = int(c.InDoubt.Load())
	for _, a := range c.activities {
		p.Doing = append(p.Doing, *a)
		if a.Name != "" {
			p.UnderWay++
		}
	}
	return p
}
