package trial

import (
	"strings"
	"testing"

	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
)

func TestCleanPlan_KeepsTheRoundsInQuestionAndLosesTheirRequests(t *testing.T) {
	p, err := plan.Parse("p.yaml", []byte(`
name: p
needs: tests
timeline:
  - request: {name: first, finds: something, then: kill-caller, for: 7s}
  - checkpoint: true
  - request: {name: second, then: lose-reply}
  - checkpoint: true
  - requests: {each: [{name: third, then: close-reply}, {name: fourth, then: error}]}
`))
	if err != nil {
		t.Fatal(err)
	}
	clean, err := cleanPlan(p, []judge.FailedTest{{Round: 0}, {Round: 2}})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, r := range requestsOf(clean) {
		got = append(got, r.Name+" "+string(r.Then)+r.Finds)
	}
	if strings.Join(got, ", ") != "first lose, third close, fourth error" || len(plan.Rounds(clean)) != 2 {
		t.Errorf("%q in %d rounds", got, len(plan.Rounds(clean)))
	}
	if first := requestsOf(p)[0]; !first.Then.Kills() {
		t.Errorf("the plan itself has changed: %s", first.Then)
	}
}

func requestsOf(p *plan.Plan) (all []fault.Request) {
	plan.Walk(p.Timeline, func(st *plan.Step) {
		switch action := st.Action.(type) {
		case *fault.Request:
			all = append(all, *action)
		case *fault.Requests:
			all = append(all, action.Each...)
		}
	})
	return all
}
