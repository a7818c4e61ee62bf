package slurm

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
)

const (
	// commandTimeout ends a client program of Slurm that hangs. sbatch itself retries for two minutes if the queue is full.
	commandTimeout = 5 * time.Minute
	// spareMinutes are added to a task's time limit. Slurm sends its warning signal one to two minutes before the limit.
	spareMinutes = 2
	defaultCPUs  = "2"
)

// Array describes the tasks of a hunt or a checklist.
type Array struct {
	IsChecklist bool

	Dir    string
	Tasks  int
	Limit  time.Duration // how long a task may need; 0: nobody knows, so it gets the default of its partition
	Memory int64         // the bytes that a task needs at least
	Words  []string      // the command of a task, without --shard and --dir
}

// Name returns the name of the job, which is also the word for it in messages.
func (a Array) Name() string {
	if a.IsChecklist {
		return "checklist"
	}
	return "hunt"
}

// ShardDir returns the folder of a task. Tasks count from 1.
func (a Array) ShardDir(task int) string { return filepath.Join(a.Dir, "shard-"+strconv.Itoa(task)) }

// Job is an array that Slurm has accepted.
type Job struct {
	Array
	ID      string
	cluster string // if sbatch named one
}

// Submit submits the array. The tasks get this process's working directory and environment.
func Submit(a Array) (*Job, error) {
	for _, program := range []string{"sbatch", "squeue", "scancel"} {
		if _, err := exec.LookPath(program); err != nil {
			return nil, fmt.Errorf("%s is not in PATH: run this on a login node of a Slurm cluster, or leave out --on slurm", program)
		}
	}
	dir, err := filepath.Abs(a.Dir)
	if err != nil {
		return nil, err
	}
	if strings.Contains(dir, `\`) {
		return nil, fmt.Errorf("the folder %s has a backslash in its path, and Slurm cannot write logs there: choose another", dir)
	}
	if err := os.MkdirAll(filepath.Join(dir, "logs"), 0o755); err != nil {
		return nil, err
	}
	cpus := os.Getenv("SBATCH_CPUS_PER_TASK") // sbatch has no variable for it
	if cpus == "" {
		cpus = defaultCPUs
	}
	log := filepath.Join(strings.ReplaceAll(dir, "%", "%%"), "logs", "%A-shard-%a.log")
	output, err := call(a.script(dir), "sbatch", append(a.memoryFlags(cpus), "--parsable", fmt.Sprintf("--array=1-%d", a.Tasks), "--cpus-per-task="+cpus,
		"--output="+log, "--error="+log, "--open-mode=append")...)
	if err != nil {
		return nil, fmt.Errorf("%w: the job asks for %s, each with %s processors for %s: change --jobs or --for, or set "+
			"SBATCH_PARTITION, SBATCH_ACCOUNT, SBATCH_CPUS_PER_TASK or SBATCH_MEM_PER_NODE",
			err, plural.Count(a.Tasks, "task"), cpus, a.length())
	}
	output = strings.TrimSpace(output)
	id, cluster, _ := strings.Cut(output[strings.LastIndexByte(output, '\n')+1:], ";") // a site's wrapper may print lines before it
	if _, err := strconv.ParseUint(id, 10, 64); err != nil {
		return nil, fmt.Errorf("sbatch printed %q instead of a job's id: look for the job with squeue", output)
	}
	return &Job{a, id, cluster}, nil
}

// memoryFlags asks for 1 GiB for each processor, or for Memory, unless the user has set a variable for it.
func (a Array) memoryFlags(cpus string) []string {
	if os.Getenv("SBATCH_MEM_PER_NODE")+os.Getenv("SBATCH_MEM_PER_CPU")+os.Getenv("SBATCH_MEM_PER_GPU") != "" {
		return nil
	}
	n, _ := strconv.ParseInt(cpus, 10, 64) // sbatch refuses what is no number
	return []string{fmt.Sprintf("--mem=%dM", max(n<<10, a.Memory>>20))}
}

func (a Array) minutes() int { return int(math.Ceil(a.Limit.Minutes())) + spareMinutes }

// length says for how long the job asks. sbatch prefers its variable to the script.
func (a Array) length() string {
	if limit := os.Getenv("SBATCH_TIMELIMIT"); limit != "" {
		return "SBATCH_TIMELIMIT=" + limit
	}
	if a.Limit == 0 {
		return "the default time"
	}
	return plural.Count(a.minutes(), "minute")
}

// script returns the batch script. SBATCH_* variables override the options in it. The harness replaces the shell, so that a signal to
// the batch step reaches the harness alone.
func (a Array) script(dir string) string {
	options := "--job-name=" + a.Name()
	if a.Limit != 0 {
		options += fmt.Sprintf(" --time=%d", a.minutes())
	}
	return fmt.Sprintf(`#!/bin/sh
#SBATCH %s
#SBATCH --signal=B:TERM@60
exec %s --shard "$SLURM_ARRAY_TASK_ID/%d" --dir %s"$SLURM_ARRAY_TASK_ID"
`, options, shell.Join(a.Words...), a.Tasks, shell.Quote(filepath.Join(dir, "shard-")))
}

// Log returns the file with the output of a task.
func (j *Job) Log(task int) string {
	return filepath.Join(j.Dir, "logs", fmt.Sprintf("%s-shard-%d.log", j.ID, task))
}

// control runs squeue or scancel for the job's cluster.
func (j *Job) control(program string, args ...string) (string, error) {
	if j.cluster != "" {
		args = append([]string{"--clusters=" + j.cluster}, args...)
	}
	return call("", program, args...)
}

// call runs a client program of Slurm. Ctrl-C does not reach it, or a job could be submitted without its id being known.
func call(input, program string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Stdin = strings.NewReader(input)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { // these would hide tasks, ask questions, or wait for the job
		return strings.HasPrefix(v, "SQUEUE_") || strings.HasPrefix(v, "SCANCEL_") || strings.HasPrefix(v, "SBATCH_WAIT=")
	})
	output, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && len(bytes.TrimSpace(exit.Stderr)) > 0 {
		return "", errors.New(strings.Join(strings.Fields(string(exit.Stderr)), " ")) // it begins with the program's name
	}
	if err != nil {
		return "", fmt.Errorf("%s: %w", program, err)
	}
	return string(output), nil
}
