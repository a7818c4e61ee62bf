//go:build linux && amd64

package breakpoint

import (
	"cmp"
	"iter"
	"slices"
	"strings"
)

// maxCovered limits the functions of one program whose calls are noted.
const maxCovered = 50_000

// cover watches the program's own functions. Those of an interpreter say nothing about the system that it runs.
func (p *program) cover() {
	interpreters := strings.Fields("sh bash dash zsh ksh busybox awk gawk python perl ruby php lua luajit node bun deno java dotnet beam.smp")
	if slices.Contains(interpreters, strings.TrimRight(p.name, "0123456789.")) {
		return
	}
	for i := range p.functions {
		if f := &p.functions[i]; f.Own && p.sites[f.Entry.Offset] == nil && len(p.covered) < maxCovered {
			s := p.site(f, f.Entry)
			s.watched, p.covered = true, append(p.covered, s)
		}
	}
}

func (t *tool) covered() iter.Seq[*site] {
	return func(yield func(*site) bool) {
		for _, p := range t.programs {
			for _, s := range p.covered {
				if !yield(s) {
					return
				}
			}
		}
	}
}

func (t *tool) coverage() map[string]map[string]bool {
	all := map[string]map[string]bool{}
	for s := range t.covered() {
		pkg, name := cmp.Or(s.function.Package, s.program.name), s.function.Name
		if all[pkg] == nil {
			all[pkg] = map[string]bool{}
		}
		all[pkg][name] = all[pkg][name] || s.reached
	}
	return all
}

func (s *site) holdsAlone() bool { return !s.function.Go || s.function.Yield != 0 }

func (t *tool) beginSurvey() {
	for s := range t.covered() {
		if !s.watched && s.holdsAlone() {
			s.watched = true
			t.update(s)
		}
	}
}

func (t *tool) endSurvey() (called []string) {
	for s := range t.covered() {
		if !s.watched && s.holdsAlone() {
			called = append(called, s.function.Name)
		} else if s.watched && s.reached {
			s.watched = false
			t.update(s)
		}
	}
	return called
}
