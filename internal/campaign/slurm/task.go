package slurm

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// States of a task. All but the last are Slurm's.
const (
	pending   = "PENDING"
	running   = "RUNNING"
	completed = "COMPLETED"
	failed    = "FAILED"
	cancelled = "CANCELLED"
	forgotten = "FORGOTTEN" // squeue no longer lists it, and did not show how it ended
)

// lastVerdict is the highest exit code by which the harness gives a verdict. To Slurm, every code but 0 is a failure.
const lastVerdict = 2

// Task is what Slurm last said about a task.
type Task struct {
	Number       int
	State        string
	Reason       string // why it waits
	Code, Signal int

	stopped bool // it had not ended when the user interrupted the hunt
}

// Waits reports whether the task has not begun.
func (t Task) Waits() bool { return t.State == pending }

// Ended reports whether the task will not run again.
func (t Task) Ended() bool {
	return slices.Contains([]string{completed, failed, cancelled, forgotten, "TIMEOUT", "NODE_FAIL", "BOOT_FAIL", "DEADLINE", "OUT_OF_MEMORY", "PREEMPTED", "REVOKED"}, t.State)
}

// Trouble says how a task ended, unless it ended with a verdict or at the user's request.
func (t Task) Trouble() string {
	switch {
	case t.stopped && (t.State == cancelled || t.State == forgotten || t.Signal == int(syscall.SIGTERM)):
		return ""
	case t.State == forgotten:
		return "ended, and Slurm no longer knows how"
	case t.State == cancelled:
		return "was cancelled"
	case t.State != completed && t.State != failed:
		return "ended in the state " + t.State
	case t.Signal != 0:
		return fmt.Sprintf("was killed by signal %d", t.Signal)
	case t.Code > lastVerdict:
		return fmt.Sprintf("failed with exit code %d", t.Code)
	case t.State == failed && t.Code == 0:
		return "failed"
	}
	return ""
}

// poll updates the tasks. Slurm forgets a task some minutes after its end.
func (j *Job) poll(tasks []Task) error {
	output, err := j.control("squeue", "--noheader", "--array", "--all", "--states=all", "--jobs="+j.ID,
		"--Format=ArrayTaskID:24,State:24,exit_code:24,Reason:80")
	if err != nil && !strings.Contains(err.Error(), "Invalid job id") {
		return err
	}
	listed := map[int]Task{}
	for line := range strings.Lines(output) {
		if t, ok := parseTask(line); ok {
			listed[t.Number] = t
		}
	}
	for i, old := range tasks {
		if t, ok := listed[old.Number]; ok {
			t.stopped = old.stopped
			tasks[i] = t
		} else if !old.Ended() {
			tasks[i].State = forgotten
		}
	}
	return nil
}

// parseTask reads a line of squeue. The exit code is a status of wait(2), or CODE:SIGNAL.
func parseTask(line string) (t Task, ok bool) {
	fields := strings.Fields(line)
	if len(fields) < 3 {
		return t, false
	}
	number, err := strconv.Atoi(fields[0])
	t = Task{Number: number, State: fields[1], Reason: strings.Join(fields[3:], " ")}
	code, signal, both := strings.Cut(fields[2], ":")
	t.Code, _ = strconv.Atoi(code)
	if both {
		t.Signal, _ = strconv.Atoi(signal)
	} else if status := syscall.WaitStatus(t.Code); status.Signaled() {
		t.Code, t.Signal = 0, int(status.Signal())
	} else {
		t.Code = status.ExitStatus()
	}
	return t, err == nil
}
