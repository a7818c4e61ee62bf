package completion

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/pflag"
)

// TestMain also builds the program whose commands and flags the tests complete.
func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"prog": func() {
		if ok, err := Run(os.Args[1:], program, os.Stdout, os.Stderr); !ok {
			fmt.Printf("ran %q\n", os.Args[1:])
		} else if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(3)
		}
	}})
}

func program() Command {
	flags := pflag.NewFlagSet("prog", pflag.ContinueOnError)
	flags.String("log-level", "info", "minimum `LEVEL`")
	Choices(flags, "log-level", "debug", "info")
	flags.Int("count", 0, "`NUMBER` of things")
	flags.String("config", "", "`FILE` with settings")
	flags.String("data-dir", "", "`DIRECTORY` for data")
	below := pflag.NewFlagSet("status", pflag.ContinueOnError)
	below.Bool("watch", false, "repeat it")
	return Command{Name: "prog", Flags: flags, Commands: []Command{
		{Name: "status", About: "show it's \"state\"", Flags: below},
		{Name: "verify", Args: "FILE", About: "check a file"},
		{Name: "group", Commands: []Command{{Name: "first"}, {Name: "second"}}},
	}}
}

// lines are what a user types before TAB, and the last argument afterwards. All shells must agree.
var lines = []struct{ typed, want string }{
	{"prog st", "status"},
	{"prog group f", "first"},
	{"prog --log", "--log-level"},
	{"prog --log-level d", "debug"},
	{"prog --log-level=d", "--log-level=debug"},
	{"prog status --w", "--watch"},
	{"prog verify some.f", "some.file"},
	{"prog --config some.f", "some.file"},
	{"prog --data-dir some", "some.dir"}, // fish lists files after it
	{"prog --count some.f", "some.f"},    // no file is a number
	{"prog status some.f", "some.f"},     // it takes no arguments
	{"prog --log-level some", "some"},
}

// run runs a shell in a folder with a file and a folder, and returns what it prints.
func run(t *testing.T, input string, command ...string) string {
	t.Helper()
	dir := t.TempDir()
	if err := errors.Join(os.WriteFile(filepath.Join(dir, "some.file"), nil, 0o600), os.Mkdir(filepath.Join(dir, "some.dir"), 0o700)); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Dir, cmd.Stdin = dir, strings.NewReader(input)
	cmd.Env = append(os.Environ(), "HOME="+dir, "XDG_CONFIG_HOME="+dir, "TERM=dumb")
	output, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", command, err, output)
	}
	return string(output)
}

// need skips the test if something is not installed.
func need(t *testing.T, programs ...string) {
	for _, p := range programs {
		if _, err := exec.LookPath(p); err != nil {
			t.Skip(err)
		}
	}
}

// typed presses TAB in an interactive shell after each line, and then ENTER. The program prints its arguments.
func typed(t *testing.T, load, shell string) {
	need(t, "script", strings.Fields(shell)[0])
	input := load + "\n"
	for _, l := range lines {
		input += l.typed + "\t\n"
	}
	output := run(t, input+"exit\n", "script", "--quiet", "--return", "--command", shell, "/dev/null")
	ran := regexp.MustCompile(`ran \[.*"(.*)"\]`).FindAllStringSubmatch(output, -1)
	if len(ran) != len(lines) {
		t.Fatalf("the program ran %d times, want %d:\n%s", len(ran), len(lines), output)
	}
	for i, l := range lines {
		if got := strings.TrimSuffix(ran[i][1], "/"); got != l.want {
			t.Errorf("%s, TAB: %s, want %s", l.typed, got, l.want)
		}
	}
}

func TestBash(t *testing.T) {
	if _, err := os.Stat("/usr/share/bash-completion/bash_completion"); err != nil {
		t.Skip("needs bash-completion")
	}
	typed(t, ". <(prog completion bash)", "bash --norc --noprofile -i")
}

func TestZsh(t *testing.T) {
	if testing.Short() {
		t.Skip("zsh first reads all its completions")
	}
	typed(t, "autoload -U compinit; compinit -u -D; . <(prog completion zsh)", "zsh -f -i")
}

func TestFish(t *testing.T) {
	need(t, "fish")
	for _, l := range lines {
		output := run(t, "prog completion fish | source; complete -C '"+l.typed+"'", "fish", "--no-config")
		first, _, _ := strings.Cut(output, "\n")
		got, _, _ := strings.Cut(first, "\t") // a description follows
		got = strings.TrimSuffix(got, "/")
		if got == "" {
			got = l.typed[strings.LastIndex(l.typed, " ")+1:]
		}
		if got != l.want {
			t.Errorf("%s, TAB: %s, want %s", l.typed, got, l.want)
		}
	}
}

func TestRun_WrongShell(t *testing.T) {
	var stdout bytes.Buffer
	if ok, err := Run([]string{"completion", "tcsh"}, program, &stdout, &stdout); !ok || err == nil || err.Error() != "name one shell: prog completion bash|zsh|fish" {
		t.Errorf("%v, %v", ok, err)
	}
}
