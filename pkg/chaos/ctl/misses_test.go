package ctl

import (
	"io"
	"net"
	"strings"
	"testing"

	"whitewater/pkg/chaos"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// passMessage creates a link from n1 to n2, and sends a request through it. The connection stays open.
func passMessage(t *testing.T, url string) {
	upstream, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer upstream.Close()
	client := chaos.NewClient(url)
	defer client.Close()
	link, err := chaos.Do(t.Context(), client, chaos.Create{
		Name: "1-2", Source: "n1", Target: "n2", Upstream: upstream.Addr().String(), Protocol: chaos.ProtocolMsgpackRPC, Enabled: true,
	})
	must(t, err)
	caller, err := net.Dial("tcp", link.Listen)
	must(t, err)
	t.Cleanup(func() { _ = caller.Close() })
	_, err = io.WriteString(caller, "\x94\x00\x01\xa5A.Put\x91\x80")
	must(t, err)
	callee, err := upstream.Accept()
	must(t, err)
	t.Cleanup(func() { _ = callee.Close() })
	_, err = callee.Read(make([]byte, 1))
	must(t, err)
}

func TestRun_NamesTheMethodsThatWereSeen(t *testing.T) {
	url := serve(t)
	passMessage(t, url)
	const miss = `So far, no message had the method "Put" (seen: "A.Put"): write "A.Put".` + "\n"
	for _, step := range [][2]string{
		{"drop n1 --method Put", miss},
		{"list", miss},
		{"fault list", miss},
		{"drop n1 --method A.Put", ""},
		{"fault add --all -t drop --method Put", miss},
	} {
		var notes strings.Builder
		env := Environment{Getenv: func(string) string { return "" }, Stdout: io.Discard, Stderr: &notes}
		code := Run(t.Context(), words(step[0]+" --host "+url), env)
		if code != exitDone || notes.String() != step[1] {
			t.Errorf("%s: exit code %d and %q, want %q", step[0], code, notes.String(), step[1])
		}
	}
}

func TestLackTraffic(t *testing.T) {
	for name, c := range map[string]struct {
		mode    string
		traffic chaos.TrafficSummary
		want    bool
	}{
		"nodes are starting":    {chaos.ModeBlackHole, chaos.TrafficSummary{AgeMS: 100}, false},
		"nodes never came":      {chaos.ModeBlackHole, chaos.TrafficSummary{AgeMS: 60000}, true},
		"nodes have left":       {chaos.ModeBlackHole, chaos.TrafficSummary{Methods: []string{"A.Put"}}, true},
		"nodes are connected":   {chaos.ModeBlackHole, chaos.TrafficSummary{AgeMS: 60000, Connections: 2}, false},
		"the partition refuses": {chaos.ModeRefuse, chaos.TrafficSummary{AgeMS: 60000}, false},
	} {
		active := activeFaults{partitions: []chaos.Partition{{Mode: c.mode, Links: []string{"1-2"}}}}
		if got := active.lackTraffic(c.traffic); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
