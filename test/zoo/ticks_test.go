package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// tillSystem needs the program in till.
const tillSystem = `name: till
recovery: 5s
command: [%q]
roles:
  pay: {args: [pay], ports: {http: 5000}, publish: ["5000:5000"], data: false, spared: true}
  api: {args: [api, "${data}"], ports: {http: 8080}, publish: ["8080:8080"]}
`

// tillList is a checklist on the program in till.
type tillList struct {
	name  string // that of the suite, up to a comma
	flags string
	want  verdicts
}

func tillLists() []tillList {
	const (
		replyLost  = "\n✗ the reply to `POST /charges` from api to pay was lost"
		replyLate  = "\n✗ the reply to `POST /charges` from api to pay came late"
		chargeLost = "\n✗ `POST /charges` from api to pay was lost"
		readClosed = "\n✗ the connection from api to pay was closed before `GET /charges/{}` arrived"
		twice      = "want 1 charge, got 2"
	)
	cleanPass := func(why string) verdicts { return pass(why).notSaying("! ").notSaying("\nwarning") }
	return []tillList{
		{"one-route-retries", "--faults lose-reply", fail("one of four routes charges again").saying(replyLost).saying(twice)},
		{"one-test-counts", "--faults late-reply", fail("only the third test sees a double charge").saying(replyLate).saying(twice)},
		{"count-through-service", "--faults late-reply", fail("no other fault may break the count").saying(replyLate).saying(twice)},
		{"two-seconds", "--faults late-reply", fail("two charges are no time limit of two seconds").saying(replyLate).saying(twice)},
		{"read-behind-login", "--faults close", fail("the rarest read turns an error into an empty list").saying(readClosed)},
		{"lost-upload", "--faults power", pass("a lost write only warns").saying("! power loss").notSaying("✓ power loss")},
		{"late-job", "--faults lose", cleanPass("the job is done after the test has given up").saying("✓ not done")},
		{"dropped-job", "--faults lose", pass("a lost job only warns").saying("! not done")},
		{"dropped-job,promised", "--faults lose --promises no-lost-writes", fail("the job is never done").saying(chargeLost)},
		{"doubled-job", "--faults lose-reply", fail("polling does not excuse a double charge").saying(replyLost).saying(twice)},
		{"time-limit", "--faults late-reply", pass("the runner ends the test before the service answers")},
		{"open-breaker", "--faults lose,lose-reply", cleanPass("a later call meets a circuit breaker that is still open").saying("✓ reply lost")},
		{"dead-pool", "--faults lose,lose-reply", cleanPass("a later call meets a dead connection of the pool").saying("✓ reply lost")},
		{"graphql-error", "--faults lose,lose-reply", cleanPass("an error inside a 200 is an error").saying("✓ reply lost")},
		{"double-gives-an-error", "--faults lose-reply", fail("a later call has read the double charge").saying(replyLost).saying("no outage explains that")},
		{"browser-repeats", "--faults lose-reply", fail("both calls charge").saying("200 when it was sent again; call served: twice")},
		{"flaky", "--faults lose,lose-reply", pass("a test also fails without faults").saying("✓ not done")},
	}
}

func TestTicks(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	harness := harnessPath(t)
	program := buildProgram(t, "till")
	for _, list := range tillLists() {
		t.Run(list.name, func(t *testing.T) {
			t.Parallel()
			suite, _, _ := strings.Cut(list.name, ",")
			args := []string{"checklist", "./system.yaml", "--suite", program + " suite " + suite, "--first", "--parallel", "2", "--for", "4m"}
			cmd := exec.CommandContext(t.Context(), harness, append(args, strings.Fields(list.flags)...)...)
			cmd.Dir = namedFolder(t, suite)
			must(t, os.WriteFile(filepath.Join(cmd.Dir, "system.yaml"), fmt.Appendf(nil, tillSystem, program), 0o644))
			compareList(t, cmd, list.want)
		})
	}
}
