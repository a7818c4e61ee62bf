package launch

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/report/page"
	"whitewater/internal/report/sweep"
	"whitewater/internal/report/terminal"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
)

// vary returns a copy of each scenario for each combination of settings. If there are no settings, it returns the scenarios unchanged.
func vary(chosen []Scenario, settings []sweep.Setting) ([]Scenario, error) {
	combinations := sweep.Combinations(settings)
	var all []Scenario
	for _, s := range chosen {
		for i, values := range combinations {
			flags, typed := map[string]string{}, ""
			for j, value := range values {
				flags[settings[j].Flag] = value
				typed += " --set " + shell.Quote(settings[j].Flag+"="+value)
			}
			changed, err := s.With(flags)
			if err != nil {
				return nil, shell.Usage("--set: %w", err)
			}
			next := s
			next.Plan, next.settings, next.values = changed, typed, values
			if len(combinations) > 1 {
				next.folder = fmt.Sprintf("%s-%d", s.Name, i+1)
			}
			all = append(all, next)
		}
	}
	return all, nil
}

// compare writes the page of a sweep, and prints its table. It returns the path of the page.
func (s *Launcher) compare(run page.Index, folder string, results []runfolder.Result, screen *terminal.Terminal) (string, error) {
	all := page.Sweep{Command: s.sweepCommand(), Seed: run.Seed, Started: run.Started, Took: run.Took, Settings: s.Settings}
	for i, r := range results {
		p := sweep.Point{Scenario: cmp.Or(r.File, r.Scenario), Values: s.Scenarios[i].values, Verdict: r.Verdict, Summary: reason(r)}
		if r.Report != "" {
			p.Link = linkTo(r)
			seen, err := view.Read(r.Folder)
			if err != nil {
				return "", err
			}
			operations, _, err := view.History(r.Folder)
			if err != nil {
				return "", err
			}
			p.Measured = sweep.Measure(seen, operations)
		}
		all.Points = append(all.Points, p)
	}
	var table strings.Builder
	path := filepath.Join(folder, indexFile)
	err := errors.Join(sweep.WriteTable(&table, s.Settings, all.Points), WriteFile(path, func(w io.Writer) error { return page.WriteSweep(w, all) }))
	screen.Table(table.String())
	return path, err
}

// reason returns the names of the checks that caused a verdict of fail or unknown. The report has the details.
func reason(r runfolder.Result) string {
	if r.Verdict == check.Pass {
		return ""
	}
	var names []string
	for _, f := range r.Findings {
		if f.Verdict == r.Verdict && !slices.Contains(names, f.Check) {
			names = append(names, f.Check)
		}
	}
	if len(names) == 0 {
		return r.Summary
	}
	if r.Starved {
		names = append(names, "the machine was busy")
	}
	return strings.Join(names, ", ")
}

// sweepCommand returns the command of the whole sweep.
func (s *Launcher) sweepCommand() string {
	words := []string{s.Typed()}
	last := ""
	for _, one := range s.Scenarios {
		if name := one.Arg(); name != last {
			words = append(words, shell.Quote(name))
			last = name
		}
	}
	for _, set := range s.Settings {
		words = append(words, "--set", shell.Quote(set.Flag+"="+strings.Join(set.Values, ",")))
	}
	return strings.Join(words, " ")
}
