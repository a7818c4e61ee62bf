package checklist

import (
	"errors"
	"maps"
	"math"
	"slices"

	"whitewater/internal/campaign"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/judge"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/system"
)

// commandsIn reads what the test commands of a run have done, without its secrets.
func (l *List) commandsIn(folder *runfolder.Folder) (runfolder.Commands, error) {
	if err := runfolder.HideSecretsOfCommands(folder, l.c.Repertoire.System); err != nil {
		return runfolder.Commands{}, err
	}
	return folder.Commands()
}

// lookAt reads a run for the driver, apart from its faults and its result.
func (l *List) lookAt(folder *runfolder.Folder, commands runfolder.Commands, withRequests bool) (look listdriver.Look, err error) {
	look.ChecksWrite = slices.ContainsFunc(commands.Executions, testcmd.IsCheckThatWrote)
	look.Attempts = judge.Attempts(commands)
	look.HasAllChecks = l.c.Repertoire.System.Has(system.NoLoad) || campaign.ChecksEachRound(commands)
	if withRequests {
		look.Source, err = l.survey(folder, commands)
	}
	return look, err
}

// survey reads the requests of a run.
func (l *List) survey(folder *runfolder.Folder, commands runfolder.Commands) (survey.Source, error) {
	l.c.Lock()
	allowed := l.c.Repertoire // another run may take the disk faults out
	l.c.Unlock()
	sys := allowed.System
	s := survey.NewSurvey(servicesOf(sys))
	s.FollowCalls(baselineOf(sys, commands))
	requestsErr := folder.EachRequest(s.Add)
	s.End()
	totals, totalsErr := folder.RequestTotals()
	services, servicesErr := folder.Services()
	source := survey.Source{Repertoire: allowed, Survey: s, Totals: totals, WithForgotten: !l.isBrief}
	for _, name := range slices.Sorted(maps.Keys(services)) {
		if services[name].Completed {
			source.Completed = append(source.Completed, name)
		}
	}
	for _, x := range commands.Executions {
		if x.Suite && x.Kind == runfolder.First {
			source.Since = x.From
		}
		if isWholeSuite(x) && !x.Kind.IsLast() && x.To != 0 {
			source.Passes++
		}
	}
	return source, errors.Join(requestsErr, totalsErr, servicesErr)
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

func isWholeSuite(x runfolder.Execution) bool { return x.Suite && x.Test == "" }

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
		if !isWholeSuite(x) || x.Outcome != runfolder.Succeeded || len(runs) > most {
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
