package parsertest

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

// Client sends one step to a real server, and waits for the reply.
type Client func(step string) error

// WantEffects demands that a step has an effect if, and only if, it changes what "stored" reads on another connection.
// Steps are separated by | or a line break. One that begins with ! must fail.
func (n *Network) WantEffects(t *testing.T, send Client, stored func() string, steps string) {
	t.Helper()
	defer n.Records()
	changes := 0
	for step := range strings.FieldsFuncSeq(steps, func(c rune) bool { return c == '|' || c == '\n' }) {
		text, mustFail := strings.CutPrefix(strings.TrimSpace(step), "!")
		before := stored()
		if err := send(text); (err != nil) != mustFail {
			t.Fatalf("%s: the error is %v", step, err)
		}
		after := stored()
		if effects := n.takeEffects(); (len(effects) > 0) != (before != after) {
			t.Errorf("%s: the effects are %q, and the data went from %q to %q", step, effects, before, after)
		}
		if before != after {
			changes++
		}
	}
	if changes == 0 {
		t.Error("no step has changed the data")
	}
}

// takeEffects names those since its last call.
func (n *Network) takeEffects() (names []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, r := range n.records {
		if r.Outcome == request.OK && r.ChangeFor(protocols.Purpose(r.Kind)) == request.Committed {
			names = append(names, r.Name)
		}
	}
	n.records = nil
	return names
}

// pythonClient needs the code of a client.
const pythonClient = `
import sys
host, port = sys.argv[1].split(":")
def send(step):
    if step in ("commit", "rollback"):
        return getattr(db, step)()
    with db.cursor() as cursor:
        cursor.execute(step)
try:
    exec(%q)
except ImportError as error:
    print("needs python3-" + error.name)
    sys.exit()
print()
for line in sys.stdin:
    try:
        send(line.strip())
        print()
    except Exception as error:
        print(repr(error))
`

// Python returns a client in Debian's Python. Its code gets host and port, and defines either a connection db or a function send.
func Python(t *testing.T, address, code string) Client {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "/usr/bin/python3", "-uc", fmt.Sprintf(pythonClient, code), address)
	cmd.Stderr = os.Stderr
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr, cmd.Start()); err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() })
	lines := bufio.NewScanner(out)
	answer := func() string {
		if !lines.Scan() {
			t.Fatal("the client has ended")
		}
		return lines.Text()
	}
	if missing := answer(); missing != "" {
		t.Skip(missing)
	}
	return func(step string) error {
		_, err := fmt.Fprintln(in, step)
		if text := answer(); text != "" {
			return errors.New(text)
		}
		return err
	}
}

// Alchemy returns the code of a client whose pool pings a connection before each step, and rolls it back afterwards.
func Alchemy(url, isolation string) string {
	return fmt.Sprintf(`
import sqlalchemy
engine = sqlalchemy.create_engine(f%q, isolation_level=%q, pool_pre_ping=True, future=True)
def send(step):
    with engine.connect() as connection:
        connection.exec_driver_sql(step)
        if step.startswith("update"):
            connection.commit()
`, url, isolation)
}

// Statements are steps for any server of SQL. They need a table log (n int), a table one (n int unique) with the row 1, and a function
// note that adds a row to log.
const Statements = `
select 1 | select count(*), abs(max(n)) from log where n in (1, 2) | select n from log where n < 0 for update skip locked | commit
insert into log (n) values (1) | select n from log | commit
update log set n = n + 1 | rollback | commit
update log set n = abs(n) where n < 0 | delete from log where n < 0 | insert into log (n) select n from one where n < 0 | commit
select note(1) | commit | select note(n) from one | commit | select n from one where note(n) < 0 | commit
update one set n = 1 where note(n) < 0 | commit
insert into log values (1) | !insert into one values (1) | commit
`

// Transactions are further steps for a client that keeps its connection.
const Transactions = `
begin | select n from log | COMMIT
begin | insert into log values (1) | ROLLBACK | select 1
begin | select note(n) from one | savepoint s | rollback to s | select n from one | COMMIT
begin | insert into log values (1) | commit and chain | insert into log values (1) | rollback and chain | COMMIT
begin | insert into log values (1) | begin | ROLLBACK
`

// Texts are further steps for a client that can send several statements at once.
const Texts = `
begin; insert into log values (1); commit | insert into log values (1) | commit
begin; delete from log where n < 0; select n from one; commit
insert into log values (1); delete from log where n < 0 | commit
begin; insert into log values (1) | select 1; commit
begin; insert into log values (1) | rollback; select 1
begin; insert into log values (1); commit; begin | ROLLBACK
`
