package checklist_test

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/memory"
	"whitewater/internal/check"
	"whitewater/internal/checklist/checklisttest"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan"
	"whitewater/internal/plan/step"
	"whitewater/internal/runfolder"
)

// suiteRuns returns the requests of some runs of the suite. The function changes those of each run, and may be nil.
func (w world) suiteRuns(n int, change func(run []request.Record)) ([]request.Record, []survey.Span) {
	records, runs := checklisttest.SuiteRuns(n, append(checklisttest.Shop(), w.more...)...)
	if change != nil {
		for run := range slices.Chunk(records, len(records)/n) {
			change(run)
		}
	}
	return records, runs
}

// runEachTest runs the suite's only test alone, if a step asks for that.
func (s *shop) runEachTest(st plan.Step) error {
	const later = int64(2 * time.Hour)
	load, isLoad := st.Action.(*step.Load)
	if !isLoad || *load != step.LoadEachTest || s.alone == nil {
		return nil
	}
	records, runs := s.suiteRuns(1, s.alone)
	for _, r := range records {
		r.Sent += later
		r.Ended += later
		if r.Call != request.NoCall {
			r.Call += later
		}
		s.records = append(s.records, r)
	}
	test := runfolder.SingleTest{Name: "shop", From: runs[0].From + later, To: runs[0].To + later, RunsAlone: true}
	s.commands = append(s.commands, runfolder.CommandsEntry{Selection: &runfolder.Selection{Tests: []runfolder.SingleTest{test}}})
	return writeLines(s.folder.Path(runfolder.RequestsFile), s.records...)
}

// callWith returns a call of the tests, followed by the requests that it makes to pay.
func callWith(name string, requests ...string) [][]request.Record {
	return [][]request.Record{checklisttest.Connection("clients", "api", name), checklisttest.Connection("api", "pay", requests...)}
}

// named returns the requests of a run that have a name, so that a test can change them.
func named(run []request.Record, name string) (all []*request.Record) {
	for n := range run {
		if run[n].Name == name {
			all = append(all, &run[n])
		}
	}
	return all
}

func asTheyAre([]request.Record) {}

// changedSites returns the sites that a list takes for new or changed, each as "request in call".
func changedSites(t *testing.T, folder *campaignfolder.Folder) (names []string) {
	t.Helper()
	for _, e := range wantList(t, folder, check.Pass, listed.Failed).Checklist.Entries {
		for n, site := range e.Sites {
			if e.Pasts[n].IsChanged {
				names = append(names, site.Request+" in "+site.Call)
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

func TestSince_WhatParallelTestsShowByChanceIsNoChange(t *testing.T) {
	more := slices.Concat(callWith("POST /renewals", charge), callWith("POST /logins", "POST /audits"))
	for name, inParallel := range map[string]func(run []request.Record){
		"a request is hidden": func(run []request.Record) {
			named(run, receipt)[0].Call = request.SeveralCalls
		},
		"a request falls within another call": func(run []request.Record) {
			charges := named(run, charge)
			charges[0].Call = request.SeveralCalls
			charges[1].Call = named(run, "POST /logins")[0].Sent
		},
	} {
		t.Run(name, func(t *testing.T) {
			night := world{more: more, inSuite: inParallel, alone: asTheyAre}.onDay(t, 1)
			if got := changedSites(t, world{more: more, since: night}.onDay(t, 2)); got != nil {
				t.Errorf("these sites have changed: %q", got)
			}
		})
	}
}

func TestSince_AJobOfParallelTestsStaysBackgroundWork(t *testing.T) {
	const flush = "POST /flushes"
	inParallel := func(run []request.Record) {
		flushes := named(run, flush)
		flushes[0].Call = request.NoCall
		flushes[1].Call = request.SeveralCalls
	}
	night := world{more: callWith("POST /logins", flush, flush), inSuite: inParallel, alone: asTheyAre}.onDay(t, 1)
	calls := night.Memory().Suite.Calls
	key := memory.KeyOf("api", "pay", flush)
	asJob := calls[memory.KeyOf(trap.Background)].Causes[key]
	inCall := calls[memory.KeyOf("POST /logins")].Causes[key]
	if asJob[0] != 1 || inCall[0] != 0 {
		t.Errorf("the list remembers the job %v times in the background, and %v times in the call", asJob, inCall)
	}
}

func TestSince_AJobThatRacesWithACallDoesNotChangeIt(t *testing.T) {
	const flush, audit, login, renewal = "POST /flushes", "POST /audits", "POST /logins", "POST /renewals"
	firstAsJob := func(run []request.Record) { named(run, flush)[0].Call = request.NoCall }
	allAsJobs := func(run []request.Record) {
		for _, r := range named(run, flush) {
			r.Call = request.NoCall
		}
	}
	inNone := slices.Concat(callWith(login, audit), callWith(renewal, audit))
	inLogin := slices.Concat(callWith(login, audit, flush), callWith(renewal, audit))
	inRenewal := slices.Concat(callWith(login, audit), callWith(renewal, audit, flush))
	inBoth := slices.Concat(callWith(login, audit, flush), callWith(renewal, audit, flush))
	between := world{more: inLogin, inSuite: allAsJobs}
	for name, c := range map[string]struct {
		one, other world
		changed    []string // the calls whose other sites change
	}{
		"it falls within the call before it": {between, world{more: inLogin}, nil},
		"it falls within the call after it":  {between, world{more: inRenewal}, nil},
		"one of two falls within a call":     {world{more: inBoth, inSuite: firstAsJob}, world{more: inBoth, inSuite: allAsJobs}, nil},
		"a call makes a new request":         {world{more: inNone}, world{more: inLogin}, []string{login}},
		"two calls have made it":             {world{more: inBoth}, world{more: inBoth, inSuite: allAsJobs}, []string{login, renewal}},
		"a distant call has made it": {
			world{more: inRenewal},
			world{more: slices.Concat([][]request.Record{checklisttest.Connection("api", "pay", flush)}, inNone), inSuite: allAsJobs},
			[]string{renewal},
		},
	} {
		t.Run(name, func(t *testing.T) {
			for _, days := range [][2]world{{c.one, c.other}, {c.other, c.one}} {
				first, second := days[0].briefly(), days[1].briefly()
				second.since = first.onDay(t, 1)
				sites := changedSites(t, second.onDay(t, 2))
				for _, call := range []string{login, renewal} {
					if slices.Contains(sites, audit+" in "+call) != slices.Contains(c.changed, call) {
						t.Errorf("%q have changed, want the sites of %q", sites, c.changed)
					}
				}
			}
		})
	}
}

// briefly returns the world with only one kind of fault.
func (w world) briefly() world {
	w.faults = []string{"lose-reply"}
	return w
}

func TestList_ACallKeepsAWriteThatAJobMakesToo(t *testing.T) {
	const flush, login = "POST /flushes", "POST /logins"
	lastAsJob := func(run []request.Record) {
		flushes := named(run, flush)
		flushes[len(flushes)-1].Call = request.NoCall
	}
	night := world{more: callWith(login, flush), inSuite: lastAsJob}.briefly()
	day := world{more: callWith(login, flush, flush), inSuite: lastAsJob, since: night.onDay(t, 1)}.briefly()
	if got := changedSites(t, day.onDay(t, 2)); !slices.Contains(got, flush+" in "+login) {
		t.Errorf("only %q have changed", got)
	}
}
