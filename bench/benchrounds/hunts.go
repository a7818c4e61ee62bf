package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// milestones are the ages of a hunt at which something has first happened; 0: not yet.
type milestones struct{ started, struck, found, shrunk time.Duration }

var (
	stepBegins  = regexp.MustCompile(`msg=phase phase=[a-z]+-`)
	faultBegins = regexp.MustCompile(`msg="fault begins"`)
	announced   = regexp.MustCompile(`(?m)^found after `)
)

// look reads only files that every release writes.
func (m *milestones) look(c command, age time.Duration) {
	note := func(when *time.Duration, happened func() bool) {
		if *when == 0 && happened() {
			*when = age
		}
	}
	logs := c.path(filepath.Join("hunt", "work", "*", runfolder.HarnessLog))
	note(&m.started, func() bool { return anyFileHas(logs, stepBegins) })
	note(&m.struck, func() bool { return anyFileHas(logs, faultBegins) })
	note(&m.found, func() bool { return anyFileHas(c.path("output.log"), announced) })
	note(&m.shrunk, func() bool { return hasFailedWithOneFault(c.path("hunt/work/shrink/*")) })
}

func anyFileHas(files string, pattern *regexp.Regexp) bool {
	names, _ := filepath.Glob(files) // the pattern is valid
	for _, name := range names {
		if text, _ := os.ReadFile(name); pattern.Match(text) { // its run may have been deleted
			return true
		}
	}
	return false
}

func hasFailedWithOneFault(runs string) bool {
	dirs, _ := filepath.Glob(runs) // the pattern is valid
	for _, dir := range dirs {
		folder := &runfolder.Folder{Dir: dir}
		result, _ := folder.Result() // it may still be running
		if result.Verdict != check.Fail {
			continue
		}
		text, _ := os.ReadFile(folder.Path(runfolder.PlanFile))
		if p, err := plan.Parse(dir, text); err == nil && shrink.Faults(p) == 1 {
			return true
		}
	}
	return false
}

func (o options) hunt(ctx context.Context, c command, flags ...string) (m milestones, e ended, err error) {
	words := append([]string{"--seed=1", "--for=" + o.length.String(), "--dir=" + c.path("hunt")}, flags...)
	e, err = c.run(ctx, words, func(age time.Duration) bool {
		m.look(c, age)
		return m.shrunk == 0
	})
	return m, e, err
}

func (o options) measureSound(ctx context.Context, c command) ([]figure, error) {
	m, e, err := o.hunt(ctx, c, "--shrink-for=0")
	if err != nil {
		return nil, err
	}
	folder, err := campaignfolder.Open(c.path("hunt"))
	if err != nil {
		return nil, err
	}
	summary, err := folder.Summary()
	decided := 0
	for _, a := range summary.Requests {
		if a.Survived || a.Failure != nil {
			decided++
		}
	}
	share := 100 * cmp.Or(m.struck, o.length).Seconds() / o.length.Seconds()
	return []figure{
		{"faults at requests with a verdict", fmt.Sprintf("%d of %d", decided, len(summary.Requests))},
		{"time before the first fault", fmt.Sprintf("%s, %.0f %% of the search", seconds(m.struck), share)},
		{"the whole hunt", verdictAfter(e)},
	}, err
}

func (o options) measureBroken(ctx context.Context, c command) ([]figure, error) {
	m, _, err := o.hunt(ctx, c, "--first")
	return []figure{
		{"one start", seconds(m.started)},
		{"the bug is found after", seconds(m.found)},
		{"from then to a scenario of one fault", seconds(max(0, m.shrunk-m.found))},
	}, err
}

func measureVerdict(ctx context.Context, c command) ([]figure, error) {
	e, err := c.run(ctx, []string{"--out=" + c.path("runs")}, func(time.Duration) bool { return true })
	return []figure{{"a run with a long time-out", verdictAfter(e)}}, err
}

func seconds(d time.Duration) string {
	if d == 0 {
		return "never"
	}
	return fmt.Sprintf("%.0f s", d.Seconds())
}

func verdictAfter(e ended) string {
	if e.interrupted {
		return "no verdict in " + seconds(e.took)
	}
	verdict := map[int]string{0: "pass", 1: "fail", 2: "unknown"}[e.code]
	return fmt.Sprintf("%s after %s", cmp.Or(verdict, "error"), seconds(e.took))
}
