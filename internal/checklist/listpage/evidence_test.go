package listpage

import (
	"testing"

	"whitewater/internal/campaign/listed"
)

func TestCallOf(t *testing.T) {
	for want, a := range map[string]listed.Attempt{
		"":                              {},
		"background work":               {Site: listed.Site{Request: "SET"}},
		"one of several parallel calls": {Site: listed.Site{Request: "SET", IsSample: true}},
		"`GET /missed`":                 {Site: listed.Site{Request: "SET", Call: "GET /missed"}, Standing: listed.NotApplicable},
	} {
		if got := callOf(a); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
