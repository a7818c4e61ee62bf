package hunt

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
)

const ledger = `name: ledger
roles:
  db:
    command: [redis-server, --bind, "${host}", --protected-mode, "no", --dir, "${data}"]
    ports: {client: 6379}
tests: tests
`

// pay has the bug: it pays again if a reply is lost. The first task sees none of its other requests, although some are in its share.
const pay = `#!/bin/sh
pay() { timeout 30 redis-cli -h db rpush payments "payment-$$"; }
pay || pay
[ "$SLURM_ARRAY_TASK_ID" = 1 ] || for key in total payer; do timeout 30 redis-cli -h db set $key 1; done
exit 0
`

const paidOnce = `#!/bin/sh
twice=$(redis-cli -h db lrange payments 0 -1 | sort | uniq -d)
[ -z "$twice" ] || { echo "$twice was made twice"; exit 1; }
`

const listOnSlurm = "harness checklist ledger.yaml --faults lose-reply --parallel 1 --on slurm --jobs 2 --dir list"

// enterLedger enters a new folder with the system, and chooses a partition whose time limit is below a checklist's default.
func enterLedger(t *testing.T) {
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Skip("needs redis-server")
	}
	t.Chdir(t.TempDir())
	t.Setenv("SBATCH_PARTITION", "short")
	write(t, "ledger.yaml", ledger, 0o644)
	write(t, "tests/parallel_driver_pay", pay, 0o755)
	write(t, "tests/finally_paid_once", paidOnce, 0o755)
}

// call runs a line as a shell does, and checks its exit code. Meanwhile, it calls a function. It returns the output.
func call(t *testing.T, line string, want int, meanwhile func(*os.Process)) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "sh", "-c", "exec "+line+" >output 2>&1")
	write(t, "output", "", 0o644)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	meanwhile(cmd.Process)
	_ = cmd.Wait() // the exit code says more
	output := read(t, "output")
	t.Logf("$ %s\n%s", line, output)
	if code := cmd.ProcessState.ExitCode(); code != want {
		t.Fatalf("exit code %d, want %d", code, want)
	}
	return output
}

func letRun(*os.Process) {}

// continuation returns the command that an output advises, or "".
func continuation(output string) string {
	_, rest, _ := strings.Cut(output, "\nto continue: ")
	return strings.TrimSpace(rest)
}

// wholeChecklist follows the advice of each call: after Ctrl-C, after the warning of a time limit, and when only the merge has faults left.
func wholeChecklist(t *testing.T) {
	enterLedger(t)
	awaitTasks := func() {
		await(t, "the work of both tasks", func() bool {
			_, first := os.Stat("list/shard-1/work")
			_, second := os.Stat("list/shard-2/work")
			return first == nil && second == nil
		})
	}
	output := call(t, listOnSlurm, 2, func(harness *os.Process) {
		awaitTasks()
		if jobs := succeed(t, "squeue", "--noheader", "--format=%j %l"); jobs != "checklist 30:00\nchecklist 30:00\n" {
			t.Errorf("the names and limits of the tasks: %q", jobs)
		}
		_ = harness.Signal(os.Interrupt)
	})
	output = call(t, continuation(output), 2, func(*os.Process) {
		awaitTasks()
		succeed(t, "scancel", "--batch", "--signal=TERM", "--name=checklist")
	})
	if !strings.Contains(continuation(output), "--on=slurm --jobs=2") {
		t.Fatal("unfinished shards are not continued on Slurm")
	}

	output = call(t, continuation(output), 1, letRun)
	if regexp.MustCompile(`\bhunt\b`).MatchString(output) {
		t.Error("the checklist is called a hunt")
	}
	list := merged(t, "list", "shards 1-2").Checklist
	if list.Count(listed.Failed) != 1 || list.Count(listed.Untried) == 0 {
		t.Fatalf("want one failed fault, and some that no shard has: %+v", list.Entries)
	}

	output = call(t, continuation(output), 1, letRun)
	list, err := (&campaignfolder.Folder{Dir: "list"}).Checklist()
	if err != nil {
		t.Fatal(err)
	}
	if list.Count(listed.Untried) > 0 || continuation(output) != "" {
		t.Errorf("the list is not whole: %+v", list.Entries)
	}
}

// tooLong: a job that its partition will never start says so, and Ctrl-C in the queue is no error of the harness.
func tooLong(t *testing.T) {
	enterLedger(t)
	call(t, listOnSlurm+" --for 1h", 2, func(harness *os.Process) {
		await(t, "a warning", func() bool {
			return strings.Contains(read(t, "output"), "87 minutes, which its partition does not allow")
		})
		_ = harness.Signal(os.Interrupt)
	})
}
