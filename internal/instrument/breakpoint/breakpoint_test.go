//go:build linux && amd64

package breakpoint

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/base/reexec"
	"whitewater/internal/instrument/tracer"
)

func TestMain(m *testing.M) {
	reexec.Main(tracer.Helpers(map[string]func(*tracer.Loop) tracer.Tool{ToolName: NewTool})...)
	os.Exit(m.Run())
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// echo is a traced program of testdata, behind a script.
type echo struct {
	Client
	t   *testing.T
	in  io.WriteCloser
	out *bufio.Scanner
}

func start(t *testing.T, needs, build string) echo {
	t.Parallel()
	if exec.Command("sh", "-c", needs).Run() != nil {
		t.Skip("needs " + needs)
	}
	program := filepath.Join(t.TempDir(), "echo")
	if out, err := exec.Command("sh", "-c", "cd testdata && "+build, program).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	cmd := exec.Command("sh", "-c", `"$0"; exit $?`, program)
	cmd.Stderr = os.Stderr
	e := echo{Client{must(tracer.New())}, t, must(cmd.StdinPipe()), bufio.NewScanner(must(cmd.StdoutPipe()))}
	check(e.Cover())
	check(e.Tracer.Start(cmd, cmd.Start))
	t.Cleanup(func() {
		check(e.in.Close())
		check(cmd.Wait())
		check(e.Tracer.Close())
	})
	if err := e.Tracer.Refused(); err != nil {
		t.Skip(err)
	}
	e.pass("0")
	return e
}

func (e echo) want(line string) {
	e.t.Helper()
	if e.out.Scan(); e.out.Text() != line {
		e.t.Fatalf("it printed %q, want %q", e.out.Text(), line)
	}
}

func (e echo) pass(line string) {
	e.t.Helper()
	must(fmt.Fprintln(e.in, line))
	e.want(line)
}

// overtake shows that other lines pass one that is held. In Go, each needs a garbage collection first.
func (e echo) overtake(h Hold) {
	must(fmt.Fprintln(e.in, "a"))
	must(h.Await())
	for range 3 {
		e.pass("b")
	}
	check(h.Release())
	e.want("a")
	e.pass("a")
}

const plainGo, plainC = `go build -ldflags=-s -o "$0" echo.go`, `cc -o "$0" echo.c`

func TestHold(t *testing.T) {
	for name, c := range map[string]struct{ needs, build, function string }{
		"stripped Go":  {"go version", plainGo, "main.(*Log).Append"},
		"Go leaf":      {"go version", plainGo, "leaf"},
		"cgo and PIE":  {"cc --version", `CGO_ENABLED=1 go build -ldflags='-s -buildmode=pie' -o "$0" echo.go cgo.go`, "Log.Append"},
		"C":            {"cc --version", plainC, "append"},
		"in a library": {"cc --version", plainC, "write"},
		"C++":          {"c++ --version", `c++ -no-pie -x c++ -o "$0" echo.c`, "wal::append"},
		"Rust":         {"rustc --version", `rustc -o "$0" echo.rs`, "echo::Log::append"},
	} {
		t.Run(name, func(t *testing.T) {
			e := start(t, c.needs, c.build)
			h := must(e.Arm(c.function, 0))
			check(e.LookUp(c.function))
			e.overtake(h)
		})
	}
}

func TestHold_Nth(t *testing.T) {
	e := start(t, "cc --version", plainC)
	h := must(e.Arm("append", 3))
	e.pass("1")
	e.pass("2")
	e.overtake(h)
}

func TestCoverage(t *testing.T) {
	e := start(t, "go version", plainGo)
	check(e.BeginSurvey())
	e.pass("a")
	if got := must(e.EndSurvey()); !slices.Contains(got, "main.(*Log).Append") || slices.Contains(got, "main.main") || slices.Contains(got, "main.leaf") {
		t.Errorf("the survey has %q", got)
	}
	const want = "map[main:map[main.(*Log).Append:true main.leaf:true main.main:true main.main.func1:true main.unused:false]]"
	if got := fmt.Sprint(must(e.Coverage())); got != want {
		t.Errorf("the coverage is %s", got)
	}
	if err := e.LookUp("Log.apend"); err == nil || !strings.Contains(err.Error(), "did you mean main.(*Log).Append") {
		t.Errorf("a mistyped name: %v", err)
	}
}
