package faketime

import (
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"
)

func TestExamine_NamesWhatLibfaketimeCannotReach(t *testing.T) {
	for program, want := range map[string]string{os.Args[0]: "written in Go", "java": "runs Java", "mongod": "TCMalloc"} {
		if path, err := exec.LookPath(program); err == nil {
			if err := Examine(path); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: got %v, want %q", program, err, want)
			}
		}
	}
}

func TestClock_Jumps(t *testing.T) {
	date := exec.Command("date", "+%s")
	if err := Examine(date.Path); err != nil {
		t.Skip(err)
	}
	c, err := New(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if err := c.Jump(-5 * time.Hour); err != nil || c.Reads().Wall {
		t.Fatalf("got %v, want a jump that nobody has read", err)
	}
	date.Env = c.Variables()
	out, err := date.Output()
	seconds, _ := strconv.ParseInt(strings.TrimSpace(string(out)), 10, 64)
	if behind := time.Since(time.Unix(seconds, 0)); behind.Round(time.Hour) != 5*time.Hour || !c.Reads().Wall {
		t.Errorf("the clock is %v behind (%v), want 5h and a read", behind, err)
	}
}
