package up

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/base/shell"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/attach"
)

// State is the content of state.json, which "harness up" writes and "harness down" reads.
type State struct {
	Pid     int    `json:"pid"`
	Started string `json:"started"` // start time of the process in kernel ticks, to detect a reused pid
	Cluster string `json:"cluster"`
	Nodes   []Node `json:"nodes"`
	Proxy   string `json:"proxy"`   // URL of its control API; "" on machines
	Metrics string `json:"metrics"` // URL of the harness's metrics

	Socket attach.Address `json:"socket"`
	Grace  time.Duration  `json:"grace,omitempty"` // how long the nodes may take to stop, if their file says so
	Run    string         `json:"run,omitempty"`   // the folder of the run that "harness test --hold" keeps up; it has no console
}

// Node has the addresses of one node.
type Node struct {
	ID      string `json:"id"`
	URL     string `json:"url"`               // for clients
	Peer    string `json:"peer"`              // host:port for other nodes
	Metrics string `json:"metrics,omitempty"` // URL of raftnode's metrics
}

func statePath(dir string) string   { return filepath.Join(dir, "state.json") }
func targetsPath(dir string) string { return filepath.Join(dir, "targets.json") }

// ReadState returns the state file's content and whether its process is still running.
func ReadState(dir string) (State, bool, error) {
	var s State
	text, err := os.ReadFile(statePath(dir))
	if errors.Is(err, os.ErrNotExist) {
		return s, false, nil
	}
	if err != nil {
		return s, false, shell.Usage("--dir %s: %w: choose a folder that you can read", dir, err)
	}
	if err := json.Unmarshal(text, &s); err != nil {
		return s, false, shell.Usage("%s was not written by the command up (%v): remove it", statePath(dir), err)
	}
	started, err := processStart(s.Pid)
	return s, err == nil && started == s.Started, nil
}

// runningState is like [ReadState], but a cluster that does not run is an error.
func runningState(dir string) (State, error) {
	s, running, err := ReadState(dir)
	if err == nil && !running {
		err = shell.Usage("no cluster is up: start one with %s", withDir("up", dir))
	}
	return s, err
}

// ownState returns the state of a cluster that ends with this process.
func ownState() (State, error) {
	started, err := processStart(os.Getpid())
	return State{Pid: os.Getpid(), Started: started, Cluster: upCluster}, err
}

// with returns the state with the proxy and some nodes of a cluster. Nodes on machines have no address that the user can call.
func (s State) with(c *cluster.Cluster, nodes []string) State {
	s.Proxy = c.ProxyURL()
	for _, e := range c.Endpoints() {
		switch {
		case !slices.Contains(nodes, e.ID):
		case s.Proxy == "":
			s.Nodes = append(s.Nodes, Node{ID: e.ID})
		default:
			s.Nodes = append(s.Nodes, Node{ID: e.ID, URL: e.URL, Peer: e.Peer, Metrics: e.Metrics})
		}
	}
	return s
}

// write writes the files that describe the cluster to other commands and to Prometheus.
func (s State) write(dir string) error {
	return errors.Join(writeJSON(targetsPath(dir), s.targets()), writeJSON(statePath(dir), s))
}

// processStart returns when a process started, in kernel ticks since boot.
func processStart(pid int) (string, error) {
	process, err := procfs.NewProc(pid)
	if err != nil {
		return "", err
	}
	stat, err := process.Stat()
	if err == nil && stat.State == "Z" {
		err = errors.New("the process has ended")
	}
	return fmt.Sprint(stat.Starttime), err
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
func (s State) targets() []target {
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
	if s.Proxy != "" {
		all = append(all, group(s.Proxy, "chaosproxy", ""))
	}
	return append(all, group(s.Metrics, "harness", ""))
}
