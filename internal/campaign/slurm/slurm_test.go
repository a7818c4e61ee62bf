package slurm

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestSubmit_WithoutSlurm(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	dir := filepath.Join(t.TempDir(), "hunt")
	if _, err := Submit(Array{Dir: dir, Tasks: 1}); err == nil || !strings.HasPrefix(err.Error(), "sbatch is not in PATH: ") {
		t.Errorf("error: %v", err)
	}
	if _, err := os.Stat(dir); err == nil {
		t.Error("the folder was created")
	}
}

func TestScript_PassesWordsUnchanged(t *testing.T) {
	words := []string{"it's", "$HOME *", "two\n#SBATCH lines", ""}
	script := Array{Tasks: 5, Limit: 61 * time.Second, Words: append([]string{"printf", "%s|"}, words...)}.script("/a b")
	cmd := exec.Command("sh", "-c", script)
	cmd.Env = append(os.Environ(), "SLURM_ARRAY_TASK_ID=3")
	got, err := cmd.Output()
	if want := strings.Join(words, "|") + "|--shard|3/5|--dir|/a b/shard-3|"; err != nil || string(got) != want {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
	if !strings.Contains(script, "#SBATCH --job-name=hunt --time=4\n") {
		t.Error(script)
	}
}

func TestTroubles(t *testing.T) {
	var tasks []Task
	for _, line := range []string{
		"CLUSTER: other", "1 COMPLETED 0 None", "2 FAILED 256 NonZeroExitCode", "3 FAILED 2:0 NonZeroExitCode", "4 FAILED 9 JobLaunchFailure",
		"5 FAILED 0:9 RaisedSignal", "6 FAILED 768 NonZeroExitCode", "7 TIMEOUT 0 TimeLimit", "8 CANCELLED 0 None",
	} {
		if task, ok := parseTask(line); ok {
			tasks = append(tasks, task)
		}
	}
	job := &Job{Array: Array{Dir: t.TempDir()}, ID: "1"}
	if err := os.Mkdir(filepath.Dir(job.Log(6)), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(job.Log(6), []byte(strings.Repeat("earlier\n", 500)+"harness: no etcd\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"each task of shards 4-5 was killed by signal 9",
		"the task of shard 6 failed with exit code 3; " + job.Log(6) + " ends with: harness: no etcd",
		"the task of shard 7 ended in the state TIMEOUT",
		"the task of shard 8 was cancelled",
	}
	tasks = append(tasks, Task{Number: 9, State: cancelled, stopped: true})
	if diff := cmp.Diff(want, job.Troubles(tasks)); diff != "" {
		t.Error(diff)
	}
}
