package maelstrom

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/driver/registry"
	"whitewater/internal/launch"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/plan/stage"
	"whitewater/internal/report/terminal"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// Harness is what a test needs of the program that it is a command of.
type Harness struct {
	Out     io.Writer
	Command string // what the user has typed in front of "test"
}

// clusterName is that of the only cluster of a test's hub.
const clusterName = "test"

// Run runs the tests that the flags ask for, and returns the verdict of the last. "args" are those of the nodes' program.
func (t *Test) Run(ctx context.Context, h Harness, args []string) (verdict check.Verdict, err error) {
	if err := t.check(); err != nil {
		return "", err
	}
	first := launch.Seed(t.seed)
	for i := range t.testCount {
		if verdict, err = t.runOnce(ctx, h, args, first+uint64(i)); err != nil || verdict != check.Pass {
			break
		}
	}
	return verdict, err
}

func (t *Test) runOnce(ctx context.Context, h Harness, args []string, seed uint64) (check.Verdict, error) {
	p, err := t.plan(seed)
	if err != nil {
		return "", err
	}
	dir, err := t.createFolder()
	if err != nil {
		return "", err
	}
	hub, err := maelstrom.NewHub()
	if err != nil {
		return "", err
	}
	names := system.NodeNames(&system.System{Names: t.nodes.Names, Client: registry.Spec{Driver: registry.NameMaelstrom}}, t.nodes.Count)
	live := &liveLog{out: h.Out}
	network, err := hub.NewNetwork(clusterName, maelstrom.NetworkOptions{
		Nodes: names, Latency: t.delay(seed), Sent: live.messages(t.logSent, "send"), Received: live.messages(t.logReceived, "recv"),
	})
	if err != nil {
		return "", errors.Join(err, hub.Close())
	}
	var result runfolder.Result
	sys, err := t.system(hub.Address(), network.Socket(), args)
	if err == nil {
		stop := live.follow(t.logStderr, dir, names)
		again := h.Command + " " + shell.Join(t.again(args, seed)...)
		result, err = t.runPlan(ctx, h.Out, sys, trial.Spec{Plan: p, Dir: dir, Seed: seed, Again: again, Switch: network, Decided: nodeExited})
		stop()
	}
	if err = errors.Join(err, network.Close(), hub.Close(), linkLogs(dir, names)); err != nil {
		return "", err
	}
	return t.conclude(h.Out, result, network.Traffic())
}

// runPlan runs the plan of one test, writes its report, and prints its verdict.
func (t *Test) runPlan(ctx context.Context, out io.Writer, sys *system.System, o trial.Spec) (runfolder.Result, error) {
	s, err := launch.New(launch.Choices{}, sys, nil, out)
	if err != nil {
		return runfolder.Result{}, err
	}
	style := launch.StyleOf(out)
	style.Live = style.Live && !t.printsLive()
	screen := terminal.NewTerminal(out, style)
	o.Progress = func(now stage.Progress) { screen.Progress(o.Plan.Name, now) }
	screen.Started(o.Plan.Name)
	ran, err := s.Trials.Run(ctx, o)
	result := ran.Result
	if _, refused := errors.AsType[*cluster.SettingsError](err); refused {
		return result, shell.Usage("--bin: %w; the nodes' output is in %s", err, o.Dir)
	} else if err != nil {
		return result, err
	}
	launch.WriteReport(&result, screen)
	screen.Ended(result)
	screen.Warnings(result)
	return result, screen.Err()
}

// nodeExited ends a run whose node has crashed, so that nobody waits for its time limit.
func nodeExited(_ context.Context, folder *runfolder.Folder) bool {
	course, err := folder.Course()
	return err == nil && len(course.Exits) > 0
}

// linKVRecovery is how long the final reads of lin-kv wait for an election. Maelstrom makes none, and its tutorial has long timeouts.
const linKVRecovery = 30 * time.Second

func (t *Test) system(hub, socket string, args []string) (*system.System, error) {
	s, err := t.nodes.system(t.path, hub+"/"+clusterName, "--socket="+literally(socket), "--stderr=${dir}/"+stderrFile)
	if err != nil {
		return nil, err
	}
	for _, arg := range args {
		s.Command = append(s.Command, literally(arg))
	}
	if s.Promises = t.models; t.nodes.Workload == linKV {
		s.Recovery = yamlfile.Duration(linKVRecovery)
	}
	return s, nil
}

const stderrFile, logsFolder = "stderr.log", "node-logs"

// createFolder creates the folder of a run, and points the links "latest" at it, as Jepsen does.
func (t *Test) createFolder() (string, error) {
	dir, err := launch.CreateNew(filepath.Join(t.store, t.nodes.Workload), launch.StoreName)
	if err != nil {
		return "", shell.Usage("--store %s: %w: choose a folder that you can write to", t.store, err)
	}
	name := filepath.Join(t.nodes.Workload, filepath.Base(dir))
	for link, target := range map[string]string{t.store: name, filepath.Dir(dir): filepath.Base(name)} {
		temporary := filepath.Join(link, "."+filepath.Base(name))
		if os.Symlink(target, temporary) == nil && os.Rename(temporary, filepath.Join(link, "latest")) != nil {
			_ = os.Remove(temporary) // a test can do without the link
		}
	}
	return dir, nil
}

// linkLogs makes the nodes' output appear where Maelstrom has it.
func linkLogs(dir string, nodes []string) error {
	logs := filepath.Join(dir, logsFolder)
	if err := os.Mkdir(logs, 0o755); err != nil {
		return err
	}
	for _, node := range nodes {
		_ = os.Symlink(filepath.Join("..", node, stderrFile), filepath.Join(logs, node+".log")) // some file systems have no links
	}
	return nil
}

// conclude writes and prints the figures of a run.
func (t *Test) conclude(out io.Writer, result runfolder.Result, traffic maelstrom.Traffic) (check.Verdict, error) {
	history, err := readHistory(result.Folder)
	if err != nil {
		return "", err
	}
	text := results(t.nodes.Workload, result, history, traffic).String() + "\n"
	if err := os.WriteFile(filepath.Join(result.Folder, resultsFile), []byte(text), 0o644); err != nil {
		return "", err
	}
	fmt.Fprintf(out, "\n%s\n", text)
	if late := meanOverdue(traffic); late > max(2*time.Millisecond, time.Duration(t.latency)*time.Millisecond/20) {
		fmt.Fprintf(out, "this machine was too busy: messages took %v longer than their latency on average, so the times above are too high\n", late)
	}
	if fmt.Fprint(out, reason(result)); t.rate == 0 {
		fmt.Fprintf(out, "--rate 0 sends no requests; what the nodes have logged is in %s\n", filepath.Join(result.Folder, logsFolder))
	}
	last := map[check.Verdict]string{check.Pass: "Everything looks good!", check.Fail: "Analysis invalid!"}[result.Verdict]
	_, err = fmt.Fprintf(out, "report: %s\n%s\n", cmp.Or(result.Report, result.Folder), cmp.Or(last, "The run does not show enough for a verdict."))
	return result.Verdict, err
}

// reason returns the first lines of evidence of a failure. They stand at the end too, because the figures fill a screen.
func reason(result runfolder.Result) (text string) {
	const most = 4
	i := view.Leading(result.Findings)
	if i < 0 {
		return ""
	}
	f := result.Findings[i]
	lines := f.Failures()
	if len(lines) == 0 {
		lines = []string{f.Summary}
	}
	for _, line := range lines[:min(most, len(lines))] {
		text += shell.Visible(line) + "\n"
	}
	return text
}

func meanOverdue(t maelstrom.Traffic) time.Duration {
	return (t.Overdue / time.Duration(max(1, t.Delayed))).Round(10 * time.Microsecond)
}
