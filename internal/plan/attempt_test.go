package plan

import (
	"strings"
	"testing"
)

func TestParse_AttemptsAndCalls(t *testing.T) {
	for step, want := range map[string]string{
		"attempt: true, request: {call: POST /orders, then: lose}":         "",
		"attempt: true, requests: {each: [{call: none, then: lose}]}":      "",
		"attempt: true, kill: n1":                                          "",
		"attempt: true, stop: n1":                                          "",
		"attempt: true, power: n1":                                         "",
		"attempt: true, pause: n1":                                         "attempt: pause cannot be an attempt",
		"skip_final_checks: true, kill: n1":                                "kill runs no final checks",
		"attempt: true, repeat: {times: 2, steps: [{kill: n1}]}":           "attempt: repeat cannot be an attempt",
		"attempt: true, request: {during: first-start, then: kill-caller}": "attempt: no suite runs during the first start",
		"request: {call: GET /, during: first-start, then: kill-caller}":   "call: no test causes",
		"request: {call: GET /, then: close-idle}":                         "call: no test causes",
		"request: {then: lose, call: " + strings.Repeat("x", 5000) + "}":   "call: has more than",
	} {
		p, err := Parse("f", []byte("name: x\ndescription: x\nexpect: {ok: {get: 1}}\ntimeline: [{"+step+"}]"))
		isAccepted := want == "" && err == nil && HasStep(p, RunsSuite)
		isRefused := want != "" && err != nil && strings.Contains(err.Error(), want)
		if !isAccepted && !isRefused {
			t.Errorf("%.80s: got %v, want %q", step, err, want)
		}
	}
}
