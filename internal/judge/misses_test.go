package judge

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
)

func TestMisses_NameEachFaultThatDidNotHit(t *testing.T) {
	p, err := plan.Parse("x", []byte(`{name: x, best_effort: true, load: {off: true}, timeline: [
  {requests: {each: [{name: PUT, then: lose}, {name: GET, then: lose}]}, name: list},
  {disk: {of: n1, slow: 2ms}, name: idle}, {kill: n1, name: skipped}, {kill: n2, name: done}]}`))
	if err != nil {
		t.Fatal(err)
	}
	r := completed(t, p)
	r.course.Faults = []check.Fault{
		{Name: "list", Request: &request.Hit{Rule: 1}},
		{Name: "idle", MinEffect: map[string]float64{"hits": 1}},
		{Name: "done"},
	}
	want := []string{"lose at `PUT` from any node to any node", "idle", "skipped"}
	if got := r.answers.service.misses(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
