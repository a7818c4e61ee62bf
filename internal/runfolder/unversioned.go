package runfolder

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// This file reads the folders of the releases 1ab35f1 and e5366d0a. They have no manifest, system or journal, but their result.json and the
// names of their files tell what a verdict needs.

func (f *Folder) inferManifest() error {
	r, err := f.Result()
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s: %w", f.Dir, ErrNoRun)
	}
	f.Manifest = Manifest{Scenario: r.Scenario, Seed: r.Seed, Again: r.Again, Try: r.Try, Started: r.Started, Clock: r.Clock}
	return err
}

// inferNodes finds the nodes that have been started.
func (f *Folder) inferNodes() (nodes []Node) {
	existing := func(id string, names ...string) string {
		for _, name := range names {
			if _, err := os.Stat(f.Path(filepath.Join(id, name))); err == nil {
				return filepath.Join(id, name)
			}
		}
		return ""
	}
	for number := 1; number <= 9; number++ {
		if id := fmt.Sprintf("n%d", number); existing(id, "stderr.log") != "" {
			nodes = append(nodes, Node{ID: id, Events: existing(id, "events.jsonl", "applied.jsonl"), Messages: existing(id, "messages.jsonl")})
		}
	}
	return nodes
}

// inferSystem returns a system with the abilities that the folder shows. Those releases held every system to their time limits.
func (f *Folder) inferSystem() (*system.System, error) {
	r, err := f.Result()
	s := &system.System{Failover: yamlfile.Duration(system.UsualFailover), StableLeader: true}
	for _, n := range f.inferNodes() {
		s.Nodes++
		switch filepath.Base(n.Events) {
		case "events.jsonl":
			s.Events.File = n.Events
			s.Timers.Election = system.Timer{Default: yamlfile.Duration(600 * time.Millisecond), Flag: "election-timeout"}
			s.Timers.Heartbeat = system.Timer{Default: yamlfile.Duration(120 * time.Millisecond), Flag: "heartbeat-interval"}
		case "applied.jsonl":
			s.Applied = n.Events
		}
	}
	if r.Elections > 0 {
		s.Status = []system.Status{{Leader: "true"}}
	}
	if r.JudgesHeartbeats() {
		s.Heartbeat.Method = "unknown"
	}
	return s, err
}

func (f *Folder) inferCourse() (Course, error) {
	r, err := f.Result()
	c := Course{Faults: r.Faults, Clocks: r.Clocks, State: State{
		Nodes: f.inferNodes(), Start: r.Start, End: r.End, Leaders: r.Leaders, Ending: Completed,
		Machine: Machine{Waited: time.Duration(r.Still * float64(time.Second))},
		Served:  r.Start != 0 && !slices.ContainsFunc(r.Findings, func(c check.Finding) bool { return c.Check == "start" }),
	}}
	if r.Interrupted {
		c.Ending = Interrupted
	}
	for kind := range r.Load {
		c.Kinds = append(c.Kinds, load.Kind(kind))
	}
	return c, err
}

// Kept returns the findings in a folder without a manifest that cannot be made again, because only the runner of that time saw their
// evidence. It returns nil for other folders.
func (f *Folder) Kept() ([]check.Finding, error) {
	if f.Manifest.Format != 0 {
		return nil, nil
	}
	r, err := f.Result()
	own := strings.Fields("start timeline recovery final-reads clean-stop node-exit elections write-outage power trigger node-log proxy proxy-exit")
	return slices.DeleteFunc(r.Findings, func(c check.Finding) bool { return !slices.Contains(own, c.Check) }), err
}
