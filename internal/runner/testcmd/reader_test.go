package testcmd

import (
	"testing"

	"whitewater/internal/network/request"
)

func TestReader_TakesAQuestionForTheVersionForNoWork(t *testing.T) {
	for name, want := range map[string]bool{"SELECT version": false, "SELECT FROM jobs": true} {
		r := request.Record{Kind: request.Kind{From: "api", To: "db", Protocol: "postgres", Name: name}, Outcome: request.OK}
		if _, isWork := new(Reader).Read(r); isWork != want {
			t.Error(name)
		}
	}
}
