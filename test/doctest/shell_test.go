package doctest_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

// shell is a bash process that runs the commands of one page in a folder of its own.
//
// The pages use fixed ports on 127.0.0.1. The shell replaces this address by a random one in 127.0.0.0/8,
// where all ports are free, and changes it back in what the commands print.
type shell struct {
	t       *testing.T
	dir     string
	address string
	stdin   io.Writer
	stdout  *bufio.Reader
	kill    func()
}

const (
	pageAddress    = "127.0.0.1"
	commandTimeout = 6 * time.Minute
	endOfOutput    = '\x1e'
)

// killedNotice is what bash prints at some later time after kill -9.
var killedNotice = regexp.MustCompile(`(?m)^bash: line \d+: +\d+ Killed .*\n`)

// newShell starts a shell in an empty folder, apart from links to bin and examples. The end of the test kills the shell and
// everything it has started.
func newShell(t *testing.T, bin string) *shell {
	t.Helper()
	s := &shell{t: t, dir: t.TempDir(), address: fmt.Sprintf("127.%d.%d.%d", 1+rand.IntN(254), rand.IntN(256), 1+rand.IntN(254))}
	examples, err := filepath.Abs(project + "/examples")
	if err := errors.Join(err, os.Symlink(bin, filepath.Join(s.dir, "bin")), os.Symlink(examples, filepath.Join(s.dir, "examples"))); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("bash", "--noprofile", "--norc")
	cmd.Dir = s.dir
	// All modules that the pages need are in the module cache.
	cmd.Env = append(os.Environ(), "CHAOSPROXY_LISTEN="+s.address+":8474", "CHAOSPROXY_URL="+s.address+":8474", "RAFTNODE_URL="+s.address+":8101,"+s.address+":8102,"+s.address+":8103", "GOPROXY=off", "GONOSUMDB=*")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	s.stdin, s.stdout = stdin, bufio.NewReader(stdout)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	s.kill = func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	t.Cleanup(func() {
		s.kill()
		_ = cmd.Wait() // it was killed
	})
	s.run(`end() { printf '\x1e'; return $1; }`) // keeps the exit code for the next command
	// If the test process dies, bash reads the end of its input and kills its process group.
	s.run("trap 'kill -9 0' EXIT")
	s.run("PATH=$PWD/bin:$PATH; unset GITHUB_ACTIONS GITHUB_STEP_SUMMARY") // the guides show failures on purpose
	return s
}

// run runs a command and returns what it prints, without the last line break.
func (s *shell) run(command string) string {
	s.t.Helper()
	defer time.AfterFunc(commandTimeout, s.kill).Stop()
	if _, err := fmt.Fprintf(s.stdin, "{ %s\n} 2>&1; end $?\n", s.here(command)); err != nil {
		s.t.Fatalf("%s: %v", command, err)
	}
	output, err := s.stdout.ReadString(endOfOutput)
	if err != nil {
		s.t.Fatalf("%s: the shell ended: %v\n%s", command, err, output)
	}
	output = killedNotice.ReplaceAllString(strings.TrimSuffix(output, string(endOfOutput)), "")
	output = strings.TrimSuffix(output, "\n")
	return strings.ReplaceAll(output, s.address, pageAddress)
}

// save writes a file that a page shows.
func (s *shell) save(name, text string) {
	s.t.Helper()
	path := filepath.Join(s.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(s.here(text)), 0o644)); err != nil {
		s.t.Fatal(err)
	}
}

// here adapts a command or a file to the shell's address and folder.
func (s *shell) here(text string) string {
	root, err := filepath.Abs(project)
	if err != nil {
		s.t.Fatal(err)
	}
	return strings.NewReplacer(
		pageAddress, s.address,
		"--local 3", fmt.Sprintf("--peers n1=%[1]s:7101,n2=%[1]s:7102,n3=%[1]s:7103", s.address),
		"../whitewater", root,
		"make build", "true", // it has run already
	).Replace(spellOutProxied(text))
}

// spellOutProxied replaces the flags of a local cluster behind the proxy by its addresses, so that the shell can move them.
func spellOutProxied(text string) string {
	const link = `{"name":"n%[1]d->n%[2]d","source":"n%[1]d","target":"n%[2]d",` +
		`"listen":"%[3]s:71%[1]d%[2]d","upstream":"%[3]s:710%[2]d","protocol":"msgpack-rpc"}`
	var links []string
	for from := 1; from <= 3; from++ {
		peers := fmt.Sprintf("n%[1]d=%[2]s:710%[1]d", from, pageAddress)
		for to := 1; to <= 3; to++ {
			if to != from {
				peers += fmt.Sprintf(",n%[2]d=%[3]s:71%[1]d%[2]d", from, to, pageAddress)
				links = append(links, fmt.Sprintf(link, from, to, pageAddress))
			}
		}
		id := fmt.Sprintf("--id n%d ", from)
		text = strings.ReplaceAll(text, id+"--local 3 --proxied", id+"--fixed-peers --peers "+peers)
	}
	return strings.ReplaceAll(text, "chaosproxy --local 3", "chaosproxy --config <(echo '["+strings.Join(links, ",")+"]')")
}
