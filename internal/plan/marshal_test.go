package plan

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/scenarios"
)

func marshalled(t *testing.T, s *Plan) string {
	t.Helper()
	text, err := s.Marshal()
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func checked(t *testing.T, s *Plan) *Plan {
	t.Helper()
	again, err := s.Checked()
	if err != nil {
		t.Fatalf("%v\n%s", err, marshalled(t, s))
	}
	return again
}

// withoutFile removes what a plan knows about its file.
func withoutFile(s *Plan) *Plan {
	s.source = nil
	Walk(s.Timeline, func(st *Step) { st.line = 0 })
	return s
}

func TestMarshal_EveryShippedScenarioSurvives(t *testing.T) {
	all, err := Catalogue(scenarios.Files)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range all {
		if again := checked(t, s); !reflect.DeepEqual(withoutFile(again), withoutFile(s)) {
			t.Errorf("%s changes: written as\n%s\nit is read as\n%+v, want\n%+v", s.Name, marshalled(t, s), again, s)
		}
	}
}

func TestMarshal_APlanBuiltInCodeSurvives(t *testing.T) {
	heal, none := fault.Heal("down"), 0
	built := &Plan{
		Name: "built", Failover: yamlfile.Duration(1500 * time.Millisecond), Cluster: ClusterSpec{Nodes: 5},
		Expect: Expect{OK: map[string]int{"get": 1}, Elections: &Bounds{Max: &none}},
		Timeline: []Step{
			{Name: "warm", Action: &step.Await{Ops: 10}},
			{Name: "rounds", Repeat: &Repeat{Times: 2, Steps: []Step{
				{Name: "down", As: "F", Action: &fault.Kill{Targeted: stage.On("follower", "n1")}, Effect: map[string]float64{stage.EffectExits: 0}},
				{Name: "up", ID: "7", Action: &heal, After: yamlfile.Duration(time.Second), If: yamlfile.Words{"disk"}},
			}}},
		},
	}
	if again := withoutFile(checked(t, built)); !reflect.DeepEqual(again, built) {
		t.Errorf("written as\n%s\nit is read as\n%+v", marshalled(t, built), again)
	}
}

// seeds returns the seed of each step, by the number that the test has put into its key after.
func seeds(s *Plan) map[yamlfile.Duration]string {
	all := map[yamlfile.Duration]string{}
	Walk(s.Timeline, func(st *Step) {
		if st.Action != nil {
			all[st.After] = st.Seed()
		}
	})
	return all
}

func TestSeed_RemovingAStepLeavesTheOthersAlone(t *testing.T) {
	forms := []string{
		"{kill: follower, after: #s}", "{pause: minority, after: #s}", "{kill: follower, name: k#, after: #s}",
		"{kill: follower, id: i#, after: #s}", "{repeat: {times: 2, steps: [{kill: follower, after: #s}]}}",
	}
	for seed := range uint64(30) {
		random := rand.New(rand.NewPCG(seed, 0))
		var steps []string
		for i := range 7 {
			steps = append(steps, strings.ReplaceAll(forms[random.IntN(len(forms))], "#", fmt.Sprint(i+1)))
		}
		s := withSteps(t, "", steps...)
		want := seeds(s)
		if distinct := slices.Compact(slices.Sorted(maps.Values(want))); len(distinct) != len(steps) {
			t.Fatalf("seed %d: steps share their random choices: %v", seed, want)
		}
		for len(s.Timeline) > 1 {
			i := random.IntN(len(s.Timeline))
			s.Timeline = slices.Delete(s.Timeline, i, i+1)
			s = checked(t, s)
			for number, got := range seeds(s) {
				if got != want[number] {
					t.Fatalf("seed %d: the step with after %v has the seed %s, want %s", seed, number, got, want[number])
				}
			}
		}
	}
}

func TestMarshal_KeepsADefaultNameThatAnotherStepUses(t *testing.T) {
	s := withSteps(t, "", "pause: n1", "pause: follower", "pause: n3", "heal: pause-2")
	want := s.Timeline[1].Seed()
	s.Timeline = s.Timeline[1:]
	if got := checked(t, s).Timeline[0]; got.Name != "pause-2" || got.Seed() != want {
		t.Errorf("the healed step has the name %s and the seed %s, want pause-2 and %s", got.Name, got.Seed(), want)
	}
}

func TestParse_MistakesInRepeatAndIf(t *testing.T) {
	for text, want := range map[string]string{
		"{repeat: {steps: [kill: n1]}}":                        "times or for",
		"{repeat: {times: 2}}":                                 "needs steps",
		"{repeat: {times: -1, steps: [kill: n1]}}":             "times",
		"{repeat: {times: 2, steps: [kill: n1]}, kill: n1}":    "2 actions",
		"{repeat: {times: 2, steps: [kill: n1]}, as: L}":       "selects no nodes",
		"{repeat: {times: 2, steps: [kill: L]}}":               "as: L",
		"{repeat: {for: 1s, steps: [{kill: n1, wihtin: 1s}]}}": "wihtin",
		"{kill: n1, if: luck}":                                 "luck",
	} {
		if _, err := Parse("f", []byte("name: x\nload: {off: true}\ntimeline: ["+text+"]")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s gave %v, want …%s…", text, err, want)
		}
	}
}
