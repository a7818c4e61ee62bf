package blindspot

import (
	"reflect"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

func post(from, to string, sent int64) request.Record {
	return request.Record{Kind: request.Kind{From: from, To: to, Port: 80, Protocol: "http", Name: "POST /"}, Sent: sent, Ended: sent + 10}
}

func turn(isEncrypted bool) request.Record {
	r := post("api", "db", 2)
	r.Protocol = request.TCP
	r.Name = request.Turn(100)
	r.Encrypted = isEncrypted
	return r
}

func command(name string) request.Record {
	r := post("api", "db", 2)
	r.Protocol = request.Keyed
	r.Name = name
	return r
}

func TestTraffic(t *testing.T) {
	migration := post("api", "db", 0)
	migration.Phase = request.Starting
	message := turn(false)
	message.WebSocket = true
	for name, c := range map[string]struct {
		more []request.Record
		want Set
	}{
		"all is read":             {[]request.Record{post("api", "db", 2)}, Set{}},
		"TLS after a prelude":     {[]request.Record{turn(false), turn(true), turn(false)}, Set{Encrypted: {"api → db:80"}}},
		"another protocol":        {[]request.Record{turn(false)}, Set{Unknown: {"api → db:80"}}},
		"a WebSocket":             {[]request.Record{message}, Set{WebSocket: {"api → db:80"}}},
		"a Unix socket":           {nil, Set{Uncalled: {"db"}}},
		"only a migration":        {[]request.Record{migration}, Set{Uncalled: {"db"}}},
		"a worker":                {[]request.Record{post("db", "api", 50)}, Set{}},
		"it acts only for a test": {[]request.Record{post("db", "api", 1)}, Set{Uncalled: {"db"}}},
		"its pop outlasts a call": {[]request.Record{post("db", "api", 9)}, Set{}},
		"only a ping":             {[]request.Record{command("PING")}, Set{Uncalled: {"db"}}},
		"a subscription":          {[]request.Record{command("SUBSCRIBE news"), turn(false)}, Set{Subscribed: {"api → db:80"}}},
	} {
		traffic := NewTraffic(func(node string) string { return node })
		for _, r := range append(c.more, post("clients", "api", 1)) {
			traffic.Add(r)
		}
		roles := []system.Role{{Name: "api"}, {Name: "db"}, {Name: "migrate", Once: true}, {Name: "seed"}}
		if got := traffic.Set(roles, []string{"seed"}); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestOfFaults(t *testing.T) {
	items := []listed.Fault{{Kind: listed.Restart}, {Kind: listed.StartAlone}, {Aim: request.Aim{Then: request.Close}}}
	got := OfFaults([]string{"stop", "close", "request", "partition", "abort"}, items)
	if want := (Set{NoSuchFault: {"abort", "partition"}}); !reflect.DeepEqual(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestOfTests_CountsThoseWithoutANameToo(t *testing.T) {
	x := runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.First), Seen: suite.Try{Skipped: []string{"a", "b"}, SkippedCount: 30}}
	got := OfTests(runfolder.Commands{Executions: []runfolder.Execution{x}})
	if want := (Set{Skipped: {"a and 29 more"}}); !reflect.DeepEqual(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestOfTests_NamesAMissingReport(t *testing.T) {
	for tests, want := range []int{1, 0} {
		x := runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.First), Seen: suite.Try{Tests: tests}}
		if got := OfTests(runfolder.Commands{Executions: []runfolder.Execution{x}}); len(got[NoReport]) != want {
			t.Errorf("with %d tests: %v", tests, got)
		}
	}
}
