package fault_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

func parseSteps(steps string) (*plan.Plan, error) {
	return plan.Parse("trial.yaml", []byte("name: trial\ndescription: x\nload: {clients: 2, keys: 2, rate: 300}\nexpect: {ok: {put: 1}}\ntimeline: ["+steps+"]\n"))
}

func TestFailpoint_Validate(t *testing.T) {
	for keys, want := range map[string]string{
		"of: n1, call: fsync, file: db":                                  `unknown call "fsync"`,
		"of: n1, function: f, call: sync":                                "either a function",
		"of: n1, function: f, after: true":                               "at its entry",
		"of: n1, function: f, then: error":                               "cannot be made to fail",
		"of: n1, call: sync":                                             "write a pattern",
		"of: n1, call: sync, file: '[a'":                                 "write a pattern",
		"of: n1, call: sync, file: /db":                                  "write a pattern",
		"of: n1, call: sync, file: db, keep: any":                        "then: power",
		"of: n1, call: sync, file: db, then: error, after: true":         "has no effect",
		"of: n1, call: sync, file: db, during: transfer":                 "neither the leader",
		"of: leader, call: sync, file: db, during: first-start":          "no roles",
		"of: n1, call: sync, file: db, during: first-start, then: stall": "can only crash",
	} {
		if _, err := parseSteps("{failpoint: {" + keys + "}}"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want …%s…", keys, err, want)
		}
	}
	if _, err := parseSteps("{kill: n1}, {failpoint: {of: n1, call: sync, file: db, during: first-start}}"); err == nil {
		t.Error("a first start after another step was accepted")
	}
}

// runWithBoot runs the store behind a script that writes the file boot at each start, after the command "check".
func runWithBoot(t *testing.T, check, steps string) runfolder.Result {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	t.Parallel()
	self := must(os.Executable())
	script := fmt.Sprintf(`sh, -c, 'cd ${data}; %s; echo 1 > boot || exit 1; exec "$0" "$@"', %q`, check, self)
	actions := "failover: 300ms\nrecovery: 1m\nactions: {mark: [{send: PUT /marked, body: x}]}\n"
	sys := must(system.Parse("store.yaml", []byte(strings.NewReplacer("SELF", script, `"^ready"`, `"^ready", within: 1m`).Replace(storeFile)+actions)))
	result, err := trial.Execute(t.Context(), must(parseSteps(steps)), runner.Options{System: sys, Dir: t.TempDir(), Seed: 1, Tools: runner.Tools{ProxyCommand: []string{self, "-harnesstest.proxy"}}})
	if strings.Contains(result.Summary, "seccomp") {
		t.Skip(result.Summary)
	} else if err != nil {
		t.Fatal(err)
	}
	return result
}

func TestFailpoint_SoundSystem(t *testing.T) {
	r := runWithBoot(t, "true", `{failpoint: {of: n2, call: write, file: boot, during: first-start, then: power}}, {await: {ops: 30}}, {load: drain},
  {failpoint: {of: all, call: write, file: boot, after: true, during: restart}, name: a}, {heal: a},
  {failpoint: {of: n1, call: create, file: marked, during: mark}, as: A}, {restart: A},
  {failpoint: {of: n3, call: write, file: boot, during: restart, then: error}, name: b}, {heal: b},
  {failpoint: {of: n3, call: write, file: marked, during: mark, then: stall}}, {heal: all}`)
	wantVerdict(t, r, check.Pass)
	var got []string
	for _, f := range r.Faults {
		got = append(got, fmt.Sprint(f.Target, f.Nodes, f.Then, f.To > f.From))
	}
	want := []string{
		"write boot during first-start[n2]powertrue", "write boot during restart[n1 n2 n3]killtrue", "create marked during mark[n1]killtrue",
		"write boot during restart[n3]errortrue", "write marked during mark[n3]stalltrue",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the faults are %q, want %q", got, want)
	}
	points := must(must(runfolder.Open(r.Folder)).Points())
	for _, text := range []string{"write boot during first-start", "write boot during restart", "create marked during mark"} {
		if points[must(runfolder.ParsePoint(text))] == 0 {
			t.Errorf("%q is not among %v", text, points)
		}
	}
}

func TestFailpoint_FirstStartLeavesAnEmptyFile(t *testing.T) {
	r := runWithBoot(t, "test -e boot -a ! -s boot && exit 1", "{failpoint: {of: n2, call: write, file: boot, during: first-start}}")
	wantFinding(t, r, "node-restart", check.Fail, "after a crash in the first start, at boot of n2")
	wantVerdict(t, r, check.Fail)
}

// A plan of a hunt must not go on to the next node while the last one is still starting, and must let that one catch up with the clients.
func TestBestEffort_KeepsTheMajority(t *testing.T) {
	if testing.Short() {
		t.Skip("starts real processes")
	}
	t.Parallel()
	self := must(os.Executable())
	const catchUp = `[ ${name} = n1 ] && until [ "$old" = "$(wc -c <../history.jsonl)" ]; do old=$(wc -c <../history.jsonl); sleep 0.5; done`
	slow := fmt.Sprintf(`sh, -c, '[ -e booted ] && %s; touch booted; exec "$0" "$@"', %q`, catchUp, self)
	sys := must(system.Parse("store.yaml", []byte(strings.NewReplacer("SELF", slow, `"^ready"`, `"^ready", within: 1m`).Replace(storeFile)+"needs_majority: true\nrecovery: 5s\n")))
	s := must(parseSteps("{kill: n1, name: first}, {heal: first, within: 50ms}, {kill: n2}"))
	s.BestEffort = true
	result, err := trial.Execute(t.Context(), s, runner.Options{System: sys, Dir: t.TempDir(), Seed: 1, Tools: runner.Tools{ProxyCommand: []string{self, "-harnesstest.proxy"}}})
	if f := result.Faults; err != nil || len(f) != 2 || f[0].End() > f[1].From {
		t.Errorf("seed 1: %+v, %v", f, err)
	}
}
