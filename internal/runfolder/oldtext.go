package runfolder

import (
	"regexp"
	"strconv"
	"strings"

	"whitewater/internal/check"
)

// This file fills in the fields that the releases up to bee8d125 did not write, from the sentences that they did write. No other code reads
// sentences of the harness. These never change, so nothing here follows a rewording.

var (
	oldCrash = regexp.MustCompile(`(?:exit status \d+|signal: [a-z ]+|\.log:\d+)[^:]*: (.*?)(?:; but |; on standard output: |\n|$)`)
	oldStep  = regexp.MustCompile(`^(?:round \d+: )*step \d+ \((.+?)\): `)
	oldTime  = regexp.MustCompile(`(?s)^[+-][\d.]+s (.*)`)
)

// partOf returns the group of a pattern in a text; "" if it does not match.
func partOf(pattern *regexp.Regexp, text string) string {
	if match := pattern.FindStringSubmatch(text); match != nil {
		return match[1]
	}
	return ""
}

// crashOf returns the kind of a failure and the words of the process, if the failure is a crash.
func crashOf(name, text string) (kind, said string) {
	if said = partOf(oldCrash, text); said != "" && (name == "start" || name == "node-exit" || name == "node-restart" || name == "node-output") {
		return check.KindCrash, said
	}
	return "", ""
}

func (c *Course) readOldText() {
	for i, p := range c.Problems {
		p.About, p.Said = crashOf(p.Where, p.Text)
		p.Place.Step = partOf(oldStep, p.Text)
		c.Problems[i] = p
	}
	for i, e := range c.Exits {
		c.Exits[i].Said = partOf(oldCrash, e.How)
	}
}

// readOldText leaves the findings alone that `harness check` has written anew.
func (r *Result) readOldText() {
	for i, f := range r.Findings {
		r.Listed = r.Listed || f.Verdict == r.Verdict && strings.HasPrefix(r.Summary, f.Check+": ")
		if f.Kind != "" || f.What != "" {
			continue
		}
		f.Kind, f.Said = crashOf(f.Check, f.Summary)
		if f.What = partOf(oldTime, f.Summary); f.Check == "witness" && f.Verdict == check.Fail {
			f.Kind, f.What, _ = strings.Cut(f.What, ": ")
		}
		for j, line := range f.Evidence {
			if how, again := strings.CutPrefix(line, "and again after a restart: "); again && f.Check == "node-exit" {
				line = f.Node + " exited by itself: " + how
			} else if f.Check != "node-output" || j == 0 {
				continue
			}
			more := check.Finding{Check: f.Check, Verdict: f.Verdict, Summary: line}
			more.Kind, more.Said = crashOf(f.Check, line)
			f.More = append(f.More, more)
		}
		r.Findings[i] = f
	}
}

var (
	oldThen   = regexp.MustCompile(`(?s); then: (.*)`)
	oldStdout = regexp.MustCompile(`; on standard output: (.*)`)
	oldStatus = regexp.MustCompile(`^(?:process \S+: )?exit status (\d+)`)
	oldSignal = regexp.MustCompile(`^(?:process \S+: )?signal: (\w+)`)
)

// oldCode returns the exit code in the description of an exit. Of the signals, it knows only those that the judge asks for.
func oldCode(how string) int {
	signals := map[string]int{"illegal": 4, "bus": 7, "floating": 8, "segmentation": 11}
	if number, found := signals[partOf(oldSignal, how)]; found {
		return 128 + number
	}
	code, _ := strconv.Atoi(partOf(oldStatus, how))
	return code
}

func (c *Course) readOldLastWords() {
	for i, p := range c.Problems {
		c.Problems[i].Then = partOf(oldThen, p.Text)
		c.Problems[i].Stdout = partOf(oldStdout, p.Text)
	}
	for i, e := range c.Exits {
		c.Exits[i].Then = partOf(oldThen, e.How)
		c.Exits[i].Stdout = partOf(oldStdout, e.How)
		c.Exits[i].Code = oldCode(e.How)
	}
}

func (r *Result) readOldLastWords() {
	for i, f := range r.Findings {
		if f.Kind == check.KindCrash && f.Then == "" {
			r.Findings[i].Then = partOf(oldThen, f.Summary)
		}
	}
}
