package plan_test

import (
	"strings"
	"testing"

	"whitewater/internal/plan"
)

func TestOnlyRounds(t *testing.T) {
	p, err := plan.Parse("p.yaml", []byte(`name: p
needs: tests
timeline:
  - {kill: a, name: first}
  - checkpoint: true
  - repeat: {times: 2, steps: [{pause: b, name: second}, {heal: second}]}
  - checkpoint: true
  - {kill: c, name: third}
`))
	if err != nil {
		t.Fatal(err)
	}
	if got := [...]int{plan.RoundOf(p, "first"), plan.RoundOf(p, "second"), plan.RoundOf(p, "none")}; got != [...]int{0, 1, 2} {
		t.Errorf("the rounds are %v", got)
	}
	part, err := plan.OnlyRounds(p, 1, 2).Checked()
	if err != nil {
		t.Fatal(err)
	}
	if text := string(part.Source()); strings.Contains(text, "first") || strings.Count(text, "checkpoint") != 1 || !strings.Contains(text, "third") {
		t.Error(text)
	}
	if _, err := plan.Parse("p.yaml", []byte("name: p\nneeds: tests\ntimeline: [{checkpoint: false}]")); err == nil {
		t.Error("checkpoint: false is accepted")
	}
}
