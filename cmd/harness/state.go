package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/pkg/harness/cluster"
)

// upState is the content of state.json, which "harness up" writes and "harness down" reads.
type upState struct {
	Pid     int      `json:"pid"`
	Started string   `json:"started"` // start time of the process in kernel ticks, to detect a reused pid
	Cluster string   `json:"cluster"`
	Nodes   []upNode `json:"nodes"`
	Proxy   string   `json:"proxy"`   // URL of its control API
	Metrics string   `json:"metrics"` // URL of the harness's metrics
}

// upNode has the addresses of one node.
type upNode struct {
	ID      string `json:"id"`
	URL     string `json:"url"`               // for clients
	Peer    string `json:"peer"`              // host:port for other nodes
	Metrics string `json:"metrics,omitempty"` // URL of raftnode's metrics
}

func statePath(dir string) string   { return filepath.Join(dir, "state.json") }
func targetsPath(dir string) string { return filepath.Join(dir, "targets.json") }

// readState returns the state file's content and whether its process is still running.
func readState(dir string) (upState, bool, error) {
	var s upState
	text, err := os.ReadFile(statePath(dir))
	if errors.Is(err, os.ErrNotExist) {
		return s, false, nil
	}
	if err != nil {
		return s, false, usage("--dir %s: %w: choose a folder that you can read", dir, err)
	}
	if err := json.Unmarshal(text, &s); err != nil {
		return s, false, usage("%s was not written by the command up (%v): remove it", statePath(dir), err)
	}
	started, err := processStart(s.Pid)
	return s, err == nil && started == s.Started, nil
}

// writeState writes the files that describe the cluster's nodes to other commands and to Prometheus.
func writeState(dir, url string, c *cluster.Cluster, nodes []string) (upState, error) {
	started, err := processStart(os.Getpid())
	if err != nil {
		return upState{}, err
	}
	s := upState{Pid: os.Getpid(), Started: started, Cluster: upCluster, Proxy: c.ProxyURL(), Metrics: url}
	for _, e := range c.Endpoints() {
		if slices.Contains(nodes, e.ID) {
			s.Nodes = append(s.Nodes, upNode{ID: e.ID, URL: e.URL, Peer: e.Peer, Metrics: e.Metrics})
		}
	}
	return s, errors.Join(writeJSON(targetsPath(dir), s.targets()), writeJSON(statePath(dir), s))
}

// processStart returns when a process started, in kernel ticks since boot.
func processStart(pid int) (string, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return "", err
	}
	// The command's name is in parentheses and may contain spaces. The start time is the 20th field after it.
	fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+1:]))
	if len(fields) < 20 {
		return "", fmt.Errorf("/proc/%d/stat has %d fields after the name, want at least 20", pid, len(fields))
	}
	if fields[0] == "Z" {
		return "", errors.New("the process has ended")
	}
	return fields[19], nil
}

// writeJSON replaces a file atomically, because Prometheus may be reading it.
func writeJSON(path string, v any) error {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return err
	}
	if err := os.WriteFile(path+".new", append(text, '\n'), 0o644); err != nil {
		return err
	}
	return os.Rename(path+".new", path)
}

// target is one group of a Prometheus file_sd file.
type target struct {
	Targets []string          `json:"targets"`
	Labels  map[string]string `json:"labels"`
}

// targets lists every process that Prometheus can scrape.
func (s upState) targets() []target {
	group := func(page, job, node string) target {
		labels := map[string]string{"job": job, "cluster": s.Cluster}
		if node != "" {
			labels["node"] = node
		}
		return target{Targets: []string{strings.TrimSuffix(strings.TrimPrefix(page, "http://"), "/metrics")}, Labels: labels}
	}
	var all []target
	for _, n := range s.Nodes {
		if n.Metrics != "" {
			all = append(all, group(n.Metrics, "raft", n.ID))
		}
	}
	return append(all, group(s.Proxy, "chaosproxy", ""), group(s.Metrics, "harness", ""))
}
