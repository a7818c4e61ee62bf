package hunt

import (
	"errors"
	"maps"
	"math"
	"slices"

	"whitewater/internal/checklist/survey"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// survey reads the requests of a run.
func (h *Hunt) survey(folder *runfolder.Folder, commands runfolder.Commands) (survey.Source, error) {
	h.mu.Lock()
	drawer := h.o.Drawer // another run may take the disk faults out
	h.mu.Unlock()
	sys := drawer.System
	s := survey.NewSurvey(servicesOf(sys))
	s.FollowCalls(baselineOf(sys, commands))
	requestsErr := folder.EachRequest(s.Add)
	s.End()
	reached, reachedErr := requestsIn(folder, commands)
	source := survey.Source{Drawer: drawer, Survey: s, Totals: reached.requests, WithForgotten: h.o.OnlyList}
	for _, name := range slices.Sorted(maps.Keys(reached.services)) {
		if reached.services[name].Completed {
			source.Completed = append(source.Completed, name)
		}
	}
	for _, x := range commands.Executions {
		if x.Suite && x.Kind == runfolder.First {
			source.Since = x.From
		}
		if x.Suite && x.Test == "" && !x.Kind.IsLast() && x.To != 0 {
			source.Passes++
		}
	}
	return source, errors.Join(requestsErr, reachedErr)
}

// servicesOf returns a fast [stage.ServiceOf].
func servicesOf(sys *system.System) func(node string) string {
	services := map[string]string{}
	return func(node string) string {
		if _, known := services[node]; !known {
			services[node] = stage.ServiceOf(sys, node)
		}
		return services[node]
	}
}

func ranNoTest(commands runfolder.Commands) bool {
	isEmpty := func(x runfolder.Execution) bool { return x.Seen.IsEmpty }
	hasTests := func(x runfolder.Execution) bool {
		return !x.Seen.IsEmpty && x.Suite && x.Outcome == runfolder.Succeeded
	}
	return slices.ContainsFunc(commands.Executions, isEmpty) && !slices.ContainsFunc(commands.Executions, hasTests)
}

// baselineOf returns the runs of the suite that show the sites; none if other load runs beside it. The first may only fill caches.
func baselineOf(sys *system.System, commands runfolder.Commands) (runs []survey.Span) {
	const least, most = 2, 3
	runsBeside := func(c runfolder.Command) bool { return !c.Suite && c.Kind != runfolder.First && !c.Kind.IsLast() }
	if sys.Has(system.Clients) || slices.ContainsFunc(commands.Chosen, runsBeside) {
		return nil
	}
	for n, x := range commands.Executions {
		if !x.Suite || x.Test != "" || x.Outcome != runfolder.Succeeded || len(runs) > most {
			continue
		}
		run := survey.Span{From: x.From, To: math.MaxInt64}
		if n+1 < len(commands.Executions) {
			run.To = commands.Executions[n+1].From
		}
		runs = append(runs, run)
	}
	if len(runs) > least {
		return runs[1:]
	}
	return runs
}
