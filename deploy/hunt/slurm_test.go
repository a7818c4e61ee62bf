package hunt

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/slurm"
)

// slurmConf describes one node on which two tasks run at a time.
const slurmConf = `ClusterName=test
SlurmctldHost=localhost(127.0.0.1)
SlurmUser=USER
SlurmdUser=USER
AuthInfo=socket=DIR/munge.socket
StateSaveLocation=DIR/state
SlurmdSpoolDir=DIR/spool
SlurmctldPidFile=DIR/slurmctld.pid
SlurmdPidFile=DIR/slurmd.pid
MailProg=/bin/true
MpiDefault=none
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SlurmdParameters=config_overrides
SchedulerParameters=batch_sched_delay=0,sched_interval=1
ReturnToService=2
NodeName=localhost NodeAddr=127.0.0.1 CPUs=4 RealMemory=8192
PartitionName=main Nodes=ALL Default=YES
PartitionName=other Nodes=ALL
PartitionName=short Nodes=ALL MaxTime=30
`

func startSlurm(t *testing.T) {
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	t.Setenv("SLURM_CONF", write(t, dir+"/slurm.conf", strings.NewReplacer("USER", me.Username, "DIR", dir).Replace(slurmConf), 0o644))
	succeed(t, "mkdir", dir+"/state", dir+"/spool")
	succeed(t, "mungekey", "--keyfile="+dir+"/munge.key")
	serve(t, "munged", "--foreground", "--force", "--socket="+dir+"/munge.socket", "--key-file="+dir+"/munge.key",
		"--pid-file="+dir+"/munge.pid", "--seed-file="+dir+"/munge.seed")
	await(t, "munged", func() bool { return exec.Command("munge", "--no-input", "--socket="+dir+"/munge.socket").Run() == nil })
	serve(t, "slurmctld", "-D")
	serve(t, "slurmd", "-D")
	await(t, "an idle node", func() bool {
		output, _ := run(t, "sinfo", "--noheader", "--format=%T")
		return output == "idle\n"
	})
}

func TestSlurm(t *testing.T) {
	if !isolated(t, "munged", "slurmctld", "slurmd", "sbatch") {
		return
	}
	startSlurm(t)
	t.Run("endings", endings)
	t.Run("cancel", cancel)
	t.Run("refusal", refusal)
	t.Run("harness", wholeHunt)
	t.Run("checklist", wholeChecklist)
	t.Run("too long", tooLong)
}

// submit runs a script as each task. Its arguments are --shard I/N --dir DIR.
func submit(t *testing.T, tasks int, script string) *slurm.Job {
	t.Chdir(t.TempDir())
	job, err := slurm.Submit(slurm.Array{Dir: "it's 100%a", Tasks: tasks, Limit: time.Minute, Words: []string{"sh", "-c", script, "sh"}})
	if err != nil {
		t.Fatal(err)
	}
	return job
}

// endings: only tasks without a verdict are named.
func endings(t *testing.T) {
	t.Setenv("SBATCH_PARTITION", "other")
	t.Setenv("SQUEUE_PARTITION", "main") // it must not hide the tasks
	job := submit(t, 4, `case $2 in
		1/4) echo "$SLURM_JOB_PARTITION $4" >seen;;
		2/4) exit 1;;
		3/4) kill -KILL $$;;
		4/4) echo "no such system" >&2; exit 3;;
		esac`)
	tasks, err := job.Follow(t.Context(), func([]slurm.Task) {})
	want := []string{
		"the task of shard 3 was killed by signal 9",
		"the task of shard 4 failed with exit code 3; " + job.Log(4) + " ends with: no such system",
	}
	if got := job.Troubles(tasks); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	dir, _ := filepath.Abs(job.ShardDir(1))
	if got := read(t, "seen"); got != "other "+dir+"\n" {
		t.Errorf("task 1 saw %q", got)
	}
}

// cancel: running tasks get SIGTERM, their children do not, and waiting tasks never start.
func cancel(t *testing.T) {
	job := submit(t, 5, `sleep 300 & child=$!
		trap 'sleep 1; kill -USR1 $child; wait $child; echo $? >"$4/ended"; exit 2' TERM
		mkdir "$4"; wait`)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	tasks, err := job.Follow(ctx, func([]slurm.Task) {
		if begun, _ := filepath.Glob(job.Dir + "/shard-*"); len(begun) == 2 {
			interrupt()
		}
	})
	if got := job.Troubles(tasks); err != nil || len(got) > 0 {
		t.Errorf("got %q, %v", got, err)
	}
	for task := 1; task <= 5; task++ {
		if _, err := os.Stat(job.ShardDir(task)); task > 2 && err == nil {
			t.Errorf("task %d has started", task)
		} else if task <= 2 && read(t, job.ShardDir(task)+"/ended") != "138\n" {
			t.Errorf("the child of task %d did not end by its parent's SIGUSR1", task)
		}
	}
	if queue := succeed(t, "squeue", "--noheader"); queue != "" {
		t.Errorf("still in the queue: %s", queue)
	}
}

func refusal(t *testing.T) {
	t.Setenv("SBATCH_PARTITION", "absent")
	_, err := slurm.Submit(slurm.Array{Dir: t.TempDir(), Tasks: 1, Words: []string{"true"}})
	if err == nil || !strings.Contains(err.Error(), "invalid partition") {
		t.Errorf("error: %v", err)
	}
}

// killTask kills the harness of a shard. The test's namespace has no processes but its own.
func killTask(t *testing.T, shard string) {
	processes, _ := filepath.Glob("/proc/[0-9]*")
	for _, process := range processes {
		if words, _ := os.ReadFile(process + "/cmdline"); bytes.Contains(words, []byte("\x00--shard\x00"+shard+"\x00")) {
			run(t, "sh", "-c", "kill -KILL "+filepath.Base(process))
		}
	}
}

// wholeHunt kills one task of a real hunt, interrupts the hunt, and continues it.
func wholeHunt(t *testing.T) {
	t.Chdir(t.TempDir())
	runs := func(shard int) int {
		all, _ := (&campaignfolder.Folder{Dir: fmt.Sprint("hunt/shard-", shard)}).Runs()
		return len(all)
	}
	hunt := func(meanwhile func()) string {
		var output bytes.Buffer
		cmd := exec.CommandContext(t.Context(), "harness", "hunt", "raftnode", "--seed", "1", "--for", "1h", "--parallel", "1", "--shrink-for", "0",
			"--faults", "kill", // such runs are short, even if a busy host makes the hunt repeat them
			"--on", "slurm", "--jobs", "2", "--dir", "hunt")
		cmd.Stdout, cmd.Stderr = &output, &output
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		defer func() { t.Log(&output) }()
		meanwhile()
		if err := cmd.Process.Signal(os.Interrupt); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Wait(); cmd.ProcessState.ExitCode() != 2 {
			t.Errorf("an interrupted hunt in a sound system: %v", err)
		}
		return output.String()
	}
	output := hunt(func() {
		await(t, "a run of each shard", func() bool { return runs(1) > 0 && runs(2) > 0 })
		killTask(t, "2/2")
	})
	if !strings.Contains(output, "the task of shard 2 was killed by signal 9") {
		t.Error("the killed task is not named")
	}
	read(t, "hunt/shard-1/index.html") // it ended in good order
	before := merged(t, "hunt", "shards 1-2").Runs
	one, two := runs(1), runs(2)
	hunt(func() { await(t, "more runs of each shard", func() bool { return runs(1) > one && runs(2) > two }) })
	if after := merged(t, "hunt", "shards 1-2").Runs; after < before+2 || after != runs(1)+runs(2) {
		t.Errorf("%d runs, then %d; the shards have %d and %d", before, after, runs(1), runs(2))
	}
}
