package checklisttest

import (
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
)

// SuiteRuns is like [Passes], but a request belongs to the call before it in its pass. Those before the first are background work.
func SuiteRuns(n int, connections ...[]request.Record) (all []request.Record, runs []survey.Span) {
	all = Passes(n, connections...)
	var call int64
	for i, r := range all {
		if i%(len(all)/n) == 0 {
			call = request.NoCall
			runs = append(runs, survey.Span{From: r.Sent})
		}
		if r.From == "clients" {
			call = r.Sent
		}
		all[i].Call = call
		runs[len(runs)-1].To = r.Ended
	}
	return all, runs
}

// Source surveys some requests. Without runs of a suite, no item of its list is an attempt.
func Source(d repertoire.Repertoire, records []request.Record, runs []survey.Span) survey.Source {
	s := survey.NewSurvey(func(node string) string { return node })
	s.FollowCalls(runs)
	for _, r := range records {
		s.Add(r)
	}
	s.End()
	return survey.Source{Repertoire: d, Survey: s, Totals: Totals(records), Since: 1, WithForgotten: true}
}

// Strike adds the faults of a step to those of a run. Each has its number as its time. None hits the request of the name "missed".
func Strike(faults []check.Fault, st plan.Step, missed string) []check.Fault {
	each := fault.RequestsOf(st.Action)
	if action, isFault := st.Action.(stage.Fault); isFault && len(each) == 0 {
		return append(faults, check.Fault{Name: st.Name, Kind: action.Key(), From: int64(len(faults) + 1)})
	}
	for n, r := range each {
		f := check.Fault{Name: st.Name, Kind: check.FaultRequest, From: int64(len(faults) + 1), MinEffect: map[string]float64{stage.EffectHits: 1}}
		if r.Name != missed {
			f.Request = &request.Hit{Aim: r.Aim(), Rule: n}
			f.Effect = map[string]float64{stage.EffectHits: float64(max(1, r.Times))}
		}
		faults = append(faults, f)
	}
	return faults
}
