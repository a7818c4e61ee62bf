package cluster

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"whitewater/pkg/harness/system"
)

func TestClockError_OfAGoProgram(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	err = ClockError(&system.System{Command: []string{self}})
	if err == nil || !strings.Contains(err.Error(), "written in Go") && !strings.Contains(err.Error(), "apt-get install faketime") {
		t.Errorf("the clock of this test can be moved: %v", err)
	}
}

func TestClockError_OfJava(t *testing.T) {
	java := &system.System{Command: []string{"java"}}
	if _, err := exec.LookPath("java"); err != nil {
		t.Skip(err)
	}
	if err := ClockError(java); err == nil || !strings.Contains(err.Error(), "runs Java") && !strings.Contains(err.Error(), "apt-get install faketime") {
		t.Errorf("the clock of Java can be moved: %v", err)
	}
}

// TestMoveClocks moves the clock of a real program in C.
func TestMoveClocks(t *testing.T) {
	if err := ClockError(&system.System{Command: []string{"date"}}); err != nil {
		t.Skipf("needs faketime: %v", err)
	}
	c := &Cluster{roster: roster{nodes: []*Node{{ID: "n1", Dir: t.TempDir()}}}}
	variables, err := c.nodes[0].clockVariables()
	if err != nil {
		t.Fatal(err)
	}
	for _, by := range []time.Duration{3 * time.Hour, -5 * time.Hour} {
		if err := c.MoveClocks([]string{"n1"}, by); err != nil {
			t.Fatal(err)
		}
		date := exec.Command("date", "+%s")
		date.Env = variables
		out, err := date.Output()
		if err != nil {
			t.Fatal(err)
		}
		seconds, err := strconv.ParseInt(strings.TrimSpace(string(out)), 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		moved := time.Until(time.Unix(seconds, 0))
		if want := c.nodes[0].clock; moved > want+time.Hour || moved < want-time.Hour {
			t.Errorf("the clock is wrong by %v, want %v", moved, want)
		}
	}
	if _, err := os.Stat(filepath.Join(c.nodes[0].Dir, clockFile+".new")); err == nil {
		t.Error("the new clock file was not renamed")
	}
}
