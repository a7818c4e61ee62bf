package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// deskSystem needs the folder of the server's programs, the program in desk, its part, and the role of the server.
const deskSystem = `name: desk
path: [%q]
recovery: 5s
roles:
  api: {command: [%q, %s], ports: {http: 8080}, data: false, depends_on: {db: healthy}}
  db: %s
`

func TestEffects(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	const redisRole = `{command: [redis-server, --protected-mode, "no", --dir, "${data}"], ports: {client: 6379}}`
	const twice = "want 1 booking, got 2"
	harness := harnessPath(t)
	program := buildProgram(t, "desk")
	for part, c := range map[string]struct {
		server, role string
		want         verdicts
	}{
		"script": {"redis-server", redisRole, fail("a script without a result has written").saying("✗ the reply to `EVAL").saying(twice)},
		"logged": {"redis-server", redisRole, fail("one of many commits with one name books").saying("transaction with `HINCRBY booked`").saying(twice)},
		"sql": {initdbPath(), postgresRole, pass("each write can be repeated, and the poll has found nothing").
			saying("BEGIN; INSERT INTO booked; COMMIT").saying("SELECT FROM prices").saying("UPDATE jobs WITH INSERT INTO booked").notSaying("DELETE")},
	} {
		t.Run(part, func(t *testing.T) {
			t.Parallel()
			server, err := exec.LookPath(c.server)
			if err != nil {
				t.Skip(err)
			}
			cmd := exec.CommandContext(t.Context(), harness, "checklist", "./system.yaml", "--suite", program+" test",
				"--faults", "lose-reply", "--first", "--parallel", "1", "--for", "4m")
			cmd.Dir = namedFolder(t, part)
			must(t, os.WriteFile(filepath.Join(cmd.Dir, "system.yaml"), fmt.Appendf(nil, deskSystem, filepath.Dir(server), program, part, c.role), 0o644))
			compareList(t, cmd, c.want)
		})
	}
}
