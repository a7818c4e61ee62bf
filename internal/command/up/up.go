package up

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"

	"whitewater/internal/base/secret"
	"whitewater/internal/base/shell"
	"whitewater/internal/command/lab"
	"whitewater/internal/launch"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/system"
)

// Options are the flags of "harness up".
type Options struct {
	launch.Variant
	Arguments  []string // of the command line, for the detached child
	Dir        string
	Bin        string
	System     string   // name of the system, or path of its system file
	Lab        string   // folder with a lab's Raft, in place of System
	Nodes      int      // 0: as many as the system file says
	Set        []string // flags of the nodes, as in heartbeat-interval=80ms
	TokenFile  string
	Foreground bool
	FreePorts  bool
	Publish    bool
	Disks      bool
	Tour       bool // the page explains Raft
	ReadyFD    int  // descriptor on which the detached child reports the result of its start

	built *labnode.Lab // from Lab
}

// DefaultDir is the usual folder of a cluster.
const DefaultDir = ".up"

// exitUsage is the exit code of a harness that was called wrongly.
const exitUsage = 3

var errNotReady = errors.New("it ended without an error")

// Up starts a cluster. In the foreground it returns when ctx ends, and otherwise when the cluster is ready.
func Up(ctx context.Context, f Options, out io.Writer) (err error) {
	if f.ReadyFD > 0 {
		syscall.CloseOnExec(f.ReadyFD)
		parent := os.NewFile(uintptr(f.ReadyFD), "parent")
		defer func() {
			if err != nil {
				fmt.Fprintf(parent, "%s\n%v\n", upFailed, err) // if the parent has ended, the log still has the error
			}
			err = errors.Join(err, parent.Close())
		}()
		out = parent
	}
	if f.Tour && f.Lab != "" {
		return shell.Usage("--tour works only with %s: remove --tour or --lab", launch.OwnNode)
	}
	onlyChildReads := len(f.EnvFiles) > 0 || f.Lab != "" // the files may be pipes, and a lab is compiled once
	if !f.Foreground && onlyChildReads {
		if f.Dir, err = claim(f.Dir); err != nil {
			return err
		}
		return detach(ctx, f, out)
	}
	if f.Lab != "" {
		return lab.WithBuilt(ctx, f.Lab, func(built *labnode.Lab) error {
			f.built = built
			return f.start(ctx, built.System, out)
		})
	}
	sys, err := f.FindSystem(f.System)
	if err != nil {
		return err
	}
	return f.start(ctx, sys, out)
}

// start is [Up] for a system that has been read.
func (f Options) start(ctx context.Context, sys *system.System, out io.Writer) (err error) {
	if _, err := f.plan(sys); err != nil {
		return err
	}
	if f.Tour && !sys.Has(system.EventLog) {
		return shell.Usage("--tour works only with %s: remove --tour or --system", launch.OwnNode)
	}
	if f.Dir, err = claim(f.Dir); err != nil {
		return err
	}
	if !f.Foreground {
		return detach(ctx, f, out)
	}
	s, err := launch.New(f.choices(sys), sys, nil, out)
	if err == nil {
		err = serve(ctx, f, s, out)
	}
	runtime.KeepAlive(s) // it keeps its images in the cache
	return withoutSecrets(sys, err)
}

// choices gives the nodes machines only if they need them or publish ports. Behind the proxy, the user can call all their ports.
func (f Options) choices(sys *system.System) launch.Choices {
	c := launch.Choices{Variant: f.Variant, Command: "run", Bin: f.Bin, TokenFile: f.TokenFile, StepPause: watchPause, Standing: true}
	if f.Lab != "" {
		c.Command = "test " + lab.Spelled(f.Lab)
		c.Notes = labnode.Notes()
	} else if f.System != launch.OwnNode {
		c.Command = "test " + f.Spelled(f.System)
	}
	if sys.NeedsMachines() == "" && !f.Publish {
		c.NoMachines = runner.ConsoleNeedsProxy
	}
	return c
}

// claim makes the folder of a cluster, unless one is up there. It returns the absolute path.
func claim(dir string) (string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	if state, running, err := ReadState(dir); err != nil {
		return "", err
	} else if running {
		return "", shell.Usage("a cluster is already up (process %d): stop it with %s", state.Pid, withDir("down", dir))
	}
	if err := makeDir(dir); err != nil {
		return "", shell.Usage("--dir %s: %w: choose a folder that you can create or write to", dir, err)
	}
	return dir, nil
}

// makeDir makes the folder of a cluster. It gets the console's token, so it is hidden from git unless it may have files of the user.
func makeDir(dir string) error {
	if info, err := os.Stat(dir); err == nil && info.IsDir() && filepath.Base(dir) != DefaultDir {
		return nil
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return runfolder.HideFromGit(dir)
}

// failure is an error as text, so that it can be masked, or sent to another process.
type failure struct {
	Text  string // "": no error
	Usage bool
}

func failureOf(err error) (f failure) {
	if err != nil {
		f.Text = err.Error()
		_, f.Usage = errors.AsType[shell.UsageError](err)
	}
	return f
}

func (f failure) err() error {
	switch {
	case f.Text == "":
		return nil
	case f.Usage:
		return shell.Usage("%s", f.Text)
	}
	return errors.New(f.Text)
}

func withoutSecrets(sys *system.System, err error) error {
	f := failureOf(err)
	f.Text = secret.New(sys.Secrets).Hide(f.Text)
	return f.err()
}

// detach starts this program again in its own session, so that it outlives the shell, and waits until it is ready or has failed.
// An interruption during the start stops everything.
func detach(ctx context.Context, f Options, out io.Writer) (err error) {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	log, err := os.Create(filepath.Join(f.Dir, "harness.log"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	read, write, err := os.Pipe()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, read.Close()) }()
	child := exec.Command(self, append([]string{"up", "--foreground", "--ready-fd=3", "--dir=" + f.Dir}, f.Arguments...)...)
	child.Args[0] = os.Args[0] // the child uses this name when it suggests commands
	child.Stdout, child.Stderr = log, log
	child.ExtraFiles = []*os.File{write} // descriptor 3 in the child
	child.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := child.Start(); err != nil {
		return errors.Join(err, write.Close())
	}
	if err := write.Close(); err != nil { // only the child holds the pipe now: when the child exits, readStart gets EOF
		return err
	}
	defer context.AfterFunc(ctx, func() { child.Process.Signal(syscall.SIGTERM) })() // fails only if the child has ended
	text, ready, err := readStart(read, out)
	if err != nil {
		return err
	}
	if !ready {
		err := fmt.Errorf("the cluster did not start (%w): see %s\n%s", cmp.Or(child.Wait(), errNotReady), log.Name(), strings.TrimRight(text, "\n"))
		if child.ProcessState.ExitCode() == exitUsage {
			return shell.Usage("%w", err)
		}
		return err
	}
	return child.Process.Release()
}

// readStart passes on what the detached child prints until it is ready. If the child ends before that, it returns the child's error.
func readStart(from io.Reader, out io.Writer) (text string, ready bool, err error) {
	var b strings.Builder
	scanner := bufio.NewScanner(from)
	for scanner.Scan() {
		switch scanner.Text() {
		case upReady:
			return "", true, nil
		case upFailed:
			out = &b
		default:
			fmt.Fprintln(out, scanner.Text())
		}
	}
	return b.String(), false, scanner.Err()
}

// raftnodePortTaken is what raftnode says in place of the system's error.
const raftnodePortTaken = "because the port is in use"

// portTaken adds advice to an error about a port in use. It compares the error's text, because child processes report errors only as text.
func portTaken(err error) error {
	cause, _, isRaftnode := strings.Cut(err.Error(), raftnodePortTaken) // its own advice and its settings follow
	if isRaftnode {
		cause += raftnodePortTaken
	} else if !strings.Contains(cause, syscall.EADDRINUSE.Error()) {
		return err
	}
	cause = strings.ReplaceAll(cause, " (give another address with --listen)", "") // that is the proxy's flag
	return shell.Usage("%s\nif you have started raftnode and chaosproxy by hand, stop them; if another cluster is up, stop it with %s down and its --dir; or give --free-ports",
		cause, shell.Program())
}
