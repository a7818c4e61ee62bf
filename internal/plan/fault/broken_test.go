package fault_test

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/pkg/harness/load"
)

const storeFile = `
name: store
nodes: 3
ports: [client, peer]
peer: peer
protocol: msgpack-rpc
survives: [damage]
command: [SELF, -store, "-client=${listen.client}", "-peer=${listen.peer}", "-call=${peers}", "-own=${data}", "-folders=${folders}"]
env: {GORACE: atexit_sleep_ms=0}
lists:
  peers: {of: others, each: "${link.peer}"}
  folders: {each: "${data}"}
ready: {output: "^ready"}
client:
  driver: http
  url: http://${listen.client}
  requests:
    get: {send: "GET /${key}"}
    put: {send: "PUT /${key}", body: "${value}"}
`

// Changes of storeFile that break an injection: pairs of an old and a new text.
func idle() []string      { return []string{"-store,", "-store, -idle,"} } // the test runs the servers, as a service manager would
func bypass() []string    { return []string{"${link.peer}", "${listen.peer}"} }
func elsewhere() []string { return []string{"${data}", "${dir}/elsewhere"} }

type attempt struct {
	steps   string
	changes []string
	says    string
}

// broken has, for each kind of fault, runs in which it cannot land.
func broken() map[string][]attempt {
	const ops, open = ", {await: {ops: 30}}", "accepted a connection at"
	const damage = "{load: drain}, {kill: n2}, {damage: {of: n2%s}}, {restart: n2}, {load: resume}"
	withStatus := append(idle(), "ready:", `status: [{url: "http://${listen.client}/status", term: term}]`+"\nready:")
	const unseen = `no message had the method "Pong" (seen: "Ping")`
	timeless := append(idle(), "[SELF,", "[sh, -c, 'echo ready; exec sleep infinity',") // even an idle Go program reads its clocks
	all := map[string][]attempt{
		"kill": {
			{"{load: drain}, {kill: n2}, {restart: n2}", idle(), open},
			{"{kill: all, process: main}, {restart: all, process: main, after: 1s}", append(idle(), "ready:", "processes: {side: {command: [sleep, '600']}}\nready:"), "while it was dead"},
		},
		"stop":  {{"{stop: n2}, {restart: n2}", idle(), open}},
		"power": {{"{power: n2}, {restart: n2}", idle(), open}},
		"pause": {
			{"{pause: all}" + ops, idle(), "talks to another node"},
			{"{load: drain}, {pause: all}, {resume: all, after: 1s}", withStatus, "for its status while it was paused"},
		},
		"disk":      {{"{disk: {of: all, error: write}}" + ops, elsewhere(), "must keep its files in ${data}"}},
		"failpoint": {{"{failpoint: {of: all, call: write, file: '*'}, within: 200ms}", elsewhere(), "did not reach the failpoint"}},
		"clock":     {{"{clock: {nodes: all, forward: 2h}}" + ops, timeless, "no node read the moved clock"}},
		"drift":     {{"{drift: {nodes: all, rate: 2}}" + ops, timeless, "no node read the moved clock"}},
		"damage": {
			{fmt.Sprintf(damage, ""), elsewhere(), "no file holds data"},
			{fmt.Sprintf(damage, ", files: '*.wal'"), nil, "`files` must match a file"},
			{fmt.Sprintf(damage, ""), append(elsewhere(), "ready:", "files_once: {data/unused: text}\nready:"), "no node opened its damaged file"},
			{"{load: drain}, {kill: [n2, n3]}, {damage: {of: [n2, n3]}}", nil, "damage a minority"},
		},
		"partition": {{"{partition: {groups: [n1, rest]}}" + ops, bypass(), "${addr.PORT}"}},
		"toxic":     {{"{toxic: {type: latency, attributes: {latency: 5}}}" + ops, bypass(), "${addr.PORT}"}},
		"preset":    {{"{preset: flaky-wifi}" + ops, bypass(), "${addr.PORT}"}},
		"trigger":   {{"{trigger: {when: {method: Pong}, do: [{drop: {method: Ping}}]}}" + ops, nil, unseen}},
	}
	for kind, keys := range map[string]string{"drop": "", "error": "", "delay": ", delay: 5ms", "duplicate": "", "reorder": "", "hold": "", "corrupt": ", field: Term"} {
		all[kind] = []attempt{{fmt.Sprintf("{%s: {method: Pong%s}}", kind, keys) + ops, nil, unseen}}
	}
	all["drop"] = append(all["drop"], attempt{"{drop: {method: Ping, match: 'Term == 987654321'}}" + ops, nil, "check its nodes and filters"})
	all["trigger"] = append(all["trigger"],
		attempt{"{trigger: {when: {method: Ping, match: 'Term == 987654321'}, do: [{drop: {method: Ping}}]}}" + ops, nil, "no message matched"})
	return all
}

func TestAll_AFaultThatCannotLandMakesTheRunUnknown(t *testing.T) {
	for _, f := range fault.All() {
		if len(broken()[f.Key()])+len(brokenInContainers()[f.Key()]) == 0 {
			t.Errorf("no run breaks the injection of %s: add one to broken", f.Key())
		}
		for _, c := range broken()[f.Key()] {
			t.Run(f.Key(), func(t *testing.T) { c.expect(t, check.Unknown) })
		}
		for _, c := range brokenInContainers()[f.Key()] {
			t.Run(f.Key(), func(t *testing.T) { c.expectInContainers(t, 2) })
		}
	}
}

// The store and the steps are not the reason why those runs are unknown.
func TestAll_FaultsThatLand(t *testing.T) {
	const damage = "{load: drain}, {kill: n2}, {damage: {of: n2}}, {restart: n2}"
	const several = "{drop: {method: Ping}}, {await: {ops: 60}}, {load: drain}, {pause: n1}, {resume: n1}, {kill: n2}, {restart: n2}"
	t.Run("sound", func(t *testing.T) { attempt{steps: several}.expect(t, check.Pass) })
	t.Run("damage without checksums", func(t *testing.T) {
		// The clients go on for a moment during the recovery. A write would then repair the file before anybody has read it.
		freezes := []string{"-store,", "-store, -freezes,", `body: "${value}"`, `body: "${value}", refused: status == 409`}
		attempt{damage, freezes, "linearizability"}.expect(t, check.Fail)
	})
	t.Run("a damaged node refuses to start", func(t *testing.T) {
		attempt{steps: damage, changes: []string{"-store,", "-store, -picky,"}}.expect(t, check.Pass)
	})
}

func (c attempt) expect(t *testing.T, want check.Verdict) {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	t.Parallel()
	self := must(os.Executable())
	text := strings.NewReplacer(append([]string{"SELF", fmt.Sprintf("%q", self)}, c.changes...)...).Replace(storeFile)
	sys, err := system.Parse("store.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	s, err := plan.Parse("trial.yaml", []byte("name: trial\ndescription: x\nload: {clients: 2, keys: 2, rate: 300}\nexpect: {ok: {put: 1}}\n"+
		"timeline: [{await: {ops: 30}}, "+c.steps+"]\n"))
	if err != nil {
		t.Fatal(err)
	}
	o := runner.Options{System: sys, Dir: t.TempDir(), Seed: 1, Tools: runner.Tools{ProxyCommand: []string{self, "-harnesstest.proxy"}}}
	if slices.Contains(c.changes, idle()[1]) {
		o.Watch = func(l runner.Live) (runner.Observer, error) { return serveOutside(t, l) }
	}
	result, err := trial.Execute(t.Context(), s, o)
	if strings.Contains(result.Summary, "seccomp") || strings.Contains(c.steps, "drift") && cluster.OwnClocksError() != nil {
		t.Skip(result.Summary)
	}
	if err != nil || result.Verdict != want || !strings.Contains(result.Summary, c.says) {
		t.Errorf("seed 1: %s: %s (%v); want %s: …%s…", result.Verdict, result.Summary, err, want, c.says)
	}
}

// serveOutside runs a server at the client port of each node, where no signal of the harness reaches it.
func serveOutside(t *testing.T, l runner.Live) (runner.Observer, error) {
	dir := t.TempDir()
	server := &http.Server{Handler: store{own: dir, folders: []string{dir}, wrote: func() {}}}
	t.Cleanup(func() { server.Close() })
	for _, e := range l.Cluster.Endpoints() {
		listener, err := net.Listen("tcp", e.Listen["client"])
		if err != nil {
			return nil, err
		}
		go server.Serve(listener)
	}
	return blind{}, nil
}

type blind struct{}

func (blind) Done(load.Operation)     {}
func (blind) Progress(stage.Progress) {}
func (blind) Close()                  {}
