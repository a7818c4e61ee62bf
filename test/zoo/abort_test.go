package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/system/image/imagetest"
)

const postgresRole = `
    ordinary_user: true
    init:
      - run: [initdb, -D, "${data}/pg", --username=postgres, --no-locale, --wal-segsize=1, --no-sync]
    files: {pg_hba.conf: host all all all trust}
    command: [postgres, -D, "${data}/pg", -h, "${host}", -k, "", "--hba_file=${dir}/pg_hba.conf", -F, --shared_buffers=16MB,
              --dynamic_shared_memory_type=sysv]
    ports: {sql: 5432}
    ready: {run: [pg_isready, -h, "${host}", -U, postgres], within: 1m}
    stop_signal: SIGINT`

// bankSystem needs the folder of PostgreSQL's programs, the program in bank, and the part that is its worker.
const bankSystem = `name: bank
path: [%q]
recovery: 3s
tests: {folder: tests, parallel: 1, timeout: 10s}
command: [%q]
roles:
  db:` + postgresRole + `
  migrate: {args: [migrate], once: true, depends_on: {db: healthy}}
  app: {args: [%s], data: false, depends_on: {migrate: completed}}
`

// bankScenario aborts two transactions of one connection: at a statement that follows a write, and at the commit.
const bankScenario = `name: plan
needs: tests
timeline:
  - await: {ops: 2}
  - {request: {from: app, to: db, name: UPDATE account, then: abort}, name: at-update}
  - {request: {from: app, to: db, name: COMMIT*, then: abort}, name: at-commit}
  - await: {ops: 2}
`

func TestAbort(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	initdb, err := exec.LookPath(initdbPath())
	if err != nil {
		t.Skipf("%v: apt-get install postgresql", err)
	}
	harness := harnessPath(t)
	program := filepath.Join(t.TempDir(), "bank")
	said, err := cmdtest.Go(t, "build", "-buildvcs=false", "-ldflags", "-s -w", "-o", program, "./bank").CombinedOutput()
	if err != nil {
		t.Fatalf("go build: %v\n%s", err, said)
	}
	for worker, want := range map[string]verdicts{
		"retries": pass("the worker repeats each transaction that was aborted"),
		"goes-on": fail("the check misses two payments").saying("the balance is"),
	} {
		t.Run(worker, func(t *testing.T) {
			t.Parallel()
			dir := writeBank(t, fmt.Sprintf(bankSystem, filepath.Dir(initdb), program, worker), program)
			compareBank(t, harness, dir, want)
		})
	}
}

func initdbPath() string {
	installed, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	return append(installed, "initdb")[0]
}

// writeBank returns a new folder with the files.
func writeBank(t *testing.T, system, program string) string {
	dir := imagetest.TempDir(t)
	must(t, os.WriteFile(filepath.Join(dir, "system.yaml"), []byte(system), 0o644))
	must(t, os.WriteFile(filepath.Join(dir, "plan.yaml"), []byte(bankScenario), 0o644))
	writeTests(t, dir, program, map[string]string{"parallel_driver_pay": "drive", "eventually_booked_once": "check"})
	return dir
}

func compareBank(t *testing.T, harness, dir string, want verdicts) {
	compareFolder(t, harness, dir, want)
	printed := strings.Join(readAll(t, dir, "runs/*/plan*/app/stdout.log"), "")
	if strings.Count(printed, "(SQLSTATE 40") < 2 {
		t.Errorf("the worker did not get two conflicts:\n%s", printed)
	}
}
