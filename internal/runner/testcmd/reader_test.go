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

func TestReadCall_TellsTheAnswer(t *testing.T) {
	post := request.Kind{From: "clients", To: "api", Protocol: "http", Name: "POST /jobs"}
	connect := request.Kind{From: "clients", To: "api", Name: request.Connect}
	for _, c := range []struct {
		record request.Record
		want   string
	}{
		{request.Record{Kind: post, Outcome: request.OK}, "ok"},
		{request.Record{Kind: post, Outcome: request.OK, Status: "202"}, "202"},
		{request.Record{Kind: post, Outcome: request.Error, Status: "503"}, "503"},
		{request.Record{Kind: post, Outcome: request.Error}, "no reply"},
		{request.Record{Kind: post, Outcome: request.Abandoned, Status: "200"}, "no reply"},
		{request.Record{Kind: connect, Outcome: request.Error, Status: "refused"}, "no reply"},
	} {
		if got := new(Reader).ReadCall(c.record).Answer; got != c.want {
			t.Errorf("%+v: got %q, want %q", c.record, got, c.want)
		}
	}
}
