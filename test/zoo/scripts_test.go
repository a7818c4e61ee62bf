package zoo

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/internal/system/image/imagetest"
)

const (
	plainRedis = `name: tickets
recovery: 5s
tests: tests
roles:
  db: {command: [redis-server, --protected-mode, "no", --appendonly, "yes", --dir, "${data}"], ports: {client: 6379}}
`
	oneRestart = `name: plan
needs: tests
timeline: [{await: {ops: 2}}, {kill: db}, {restart: db}, {await: {ops: 2}}]
`
)

// scripted is a folder with a sound Redis under load. Its checks are shell scripts that decide the verdict themselves.
type scripted struct {
	t   *testing.T
	dir string
}

func newScripted(t *testing.T) scripted {
	needRedis(t)
	t.Parallel()
	s := scripted{t, imagetest.TempDir(t)}
	must(t, os.Mkdir(filepath.Join(s.dir, "tests"), 0o755))
	s.write("system.yaml", plainRedis)
	s.script("serial_driver_ask", "timeout 2 redis-cli -h db -r 20 GET sold; sleep 0.05")
	return s
}

func (s scripted) write(name, text string) {
	must(s.t, os.WriteFile(filepath.Join(s.dir, name), []byte(text), 0o755))
}

func (s scripted) script(name, text string) { s.write("tests/"+name, "#!/bin/sh\n"+text+"\n") }

// want calls the harness, demands a verdict, and returns the output.
func (s scripted) want(want verdicts, args ...string) string {
	return compareCall(s.t, exec.CommandContext(s.t.Context(), harnessPath(s.t), args...), s.dir, want)
}

func TestZoo_FinalChecksRunOnce(t *testing.T) {
	s := newScripted(t)
	s.script("eventually_once", "mkdir first")
	s.script("finally_once", "mkdir second")
	s.want(pass("a final check may change its own files"), "test", "./system.yaml", "stop-restart")
}

func TestZoo_ExpectedBugFailsTwoCommands(t *testing.T) {
	s := newScripted(t)
	s.script("finally_content", "echo the notes are lost; exit 1")
	s.script("finally_size", "echo the size is wrong; exit 1")
	s.write("plan.yaml", oneRestart+"expect_fail: {checks: [test-command], saying: notes are lost}")
	want := pass("the scenario names the check of both").saying("the size is wrong")
	s.want(want, "test", "./system.yaml", "./plan.yaml")
	stored, err := filepath.Glob(filepath.Join(s.dir, "runs/2*/plan*"))
	must(t, err)
	s.want(want, "check", stored[len(stored)-1])
}

func TestZoo_KnownEntryAcceptsOneProblem(t *testing.T) {
	const lost = `for n in $(seq 30); do echo "$(date) note-$WHITEWATER_SEED$n of $PWD/saved is lost"; done; exit 1`
	s := newScripted(t)
	args := []string{"test", "./system.yaml", "./plan.yaml", "--known-findings", "known.yaml"}
	s.write("plan.yaml", oneRestart)
	s.write("known.yaml", "")
	s.script("finally_all", lost)
	said := s.want(fail("nothing is known"), args...)
	s.write("known.yaml", strings.Join(regexp.MustCompile(`(- fault|  failed|  reason): .*\n`).FindAllString(said, -1), ""))
	s.script("finally_all", "echo a payment is doubled; "+lost)
	want := fail("only one of two problems is known").saying(`failed: "finally_all also said: a payment is doubled"`)
	s.want(want.notSaying(`failed: "finally_all said`), args...)
}
