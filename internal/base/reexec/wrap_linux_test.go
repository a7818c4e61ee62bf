package reexec

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
)

func TestMain(m *testing.M) {
	wrapper := func(name string) Helper {
		return Helper{Name: name, Args: WrapperArgs, ExitCode: CannotRun, Run: func(args []string) error {
			w, err := Unwrap(args)
			if err != nil {
				return err
			}
			fmt.Println(name, w.File)
			return syscall.Exec(w.Path, w.Args, nil)
		}}
	}
	Main(wrapper("inner"), wrapper("outer"))
	m.Run()
}

func TestWrap_TheLastRunsFirst(t *testing.T) {
	cmd := exec.Command("echo", "a b")
	restore := Wrap(cmd, "inner", os.Stdin, os.Stdin)
	Wrap(cmd, "outer", os.Stdin)
	if out, err := cmd.Output(); err != nil || string(out) != "outer 5\ninner 3\na b\n" {
		t.Errorf("%q, %v", out, err)
	}
	if restore(); len(cmd.Args) != 2 || cmd.ExtraFiles != nil {
		t.Errorf("afterwards the command is %v", cmd)
	}
}

func TestMain_ReportsTheErrorOfAHelper(t *testing.T) {
	cmd := exec.Command("/no/such/program")
	Wrap(cmd, "inner")
	if out, _ := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != CannotRun || !strings.Contains(string(out), "no such file") {
		t.Errorf("%v: %s", cmd.ProcessState, out)
	}
	if !Knows("inner") || Knows("other") {
		t.Error("it must know exactly the helpers that Main was given")
	}
}
