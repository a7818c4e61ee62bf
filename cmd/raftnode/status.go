package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"github.com/spf13/pflag"
	"golang.org/x/term"

	"whitewater/pkg/kv/httpclient"
	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

const (
	// viewTimeout is how long to wait for the first node to report the cluster's status. The client gives up a frozen node sooner.
	viewTimeout = overview.MaxWait + 5*time.Second
	// viewGrace is how much longer to wait for the other nodes, besides the time that they wait for their peers.
	viewGrace = 500 * time.Millisecond
)

// statusCommand shows all nodes. The exit code is 1 if there is a second cluster, or if the cluster can commit nothing.
func statusCommand(flags *pflag.FlagSet) action {
	var every time.Duration
	flags.DurationVar(&every, "watch", 0, "repeat this every second, or every `TIME`: --watch=5s")
	flags.Lookup("watch").NoOptDefVal = "1s"
	return clientCommand(flags, func(ctx context.Context, s *session) (int, error) {
		if every < 0 || flags.Changed("watch") && every < 100*time.Millisecond {
			return exitSettings, fmt.Errorf("--watch=%v: must be at least 100ms", every)
		}
		if every == 0 {
			cluster, err := s.view(ctx)
			if err != nil {
				return exitFailed, err
			}
			return exitCode(cluster), s.show(cluster)
		}
		ticker := time.NewTicker(every)
		defer ticker.Stop()
		for ; ; <-ticker.C {
			if err := s.frame(s.view(ctx)); err != nil {
				return exitFailed, err
			}
		}
	})
}

func exitCode(c overview.Cluster) int {
	if c.Works() {
		return exitOK
	}
	return exitFailed
}

// view asks all nodes in --url and merges their answers.
func (s *session) view(ctx context.Context) (overview.Cluster, error) {
	ctx, cancel := context.WithTimeout(ctx, viewTimeout)
	defer cancel()
	views, errs := make([]overview.Cluster, len(s.urls)), make([]error, len(s.urls))
	var questions sync.WaitGroup
	for i, at := range s.urls {
		questions.Go(func() {
			if views[i], errs[i] = viewOf(ctx, s.connect(at)); errs[i] == nil {
				time.AfterFunc(peerWait(views[i])+viewGrace, cancel)
			}
		})
	}
	questions.Wait()
	var good []overview.Cluster
	for i, v := range views {
		if errs[i] == nil {
			good = append(good, v)
		}
	}
	if len(good) == 0 {
		return overview.Cluster{}, worst(errs)
	}
	if !s.named {
		return overview.Merge(withoutNeighbours(good)), nil
	}
	merged := overview.Merge(good)
	merged.Problems = append(merged.Problems, s.refusals(errs)...)
	return merged, nil
}

// withoutNeighbours leaves out the views of clusters that only share the default ports with the first, and have met no second cluster.
func withoutNeighbours(views []overview.Cluster) []overview.Cluster {
	hasMetSecond := func(n overview.Node) bool { return n.State != nil && n.SecondCluster != nil }
	return slices.DeleteFunc(slices.Clone(views), func(v overview.Cluster) bool {
		return v.ID != views[0].ID && !slices.ContainsFunc(v.Nodes, hasMetSecond)
	})
}

// refusals returns a problem for each address that has answered with something other than a view. errs has the error of each address.
func (s *session) refusals(errs []error) []string {
	var problems []string
	for i, err := range errs {
		isSilent := httpclient.Unreachable(err) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded)
		if err != nil && !isSilent {
			problems = append(problems, fmt.Sprintf("%s gave no status: %s.", s.urls[i], s.explain(err)))
		}
	}
	return problems
}

// peerWait returns how long the node that gave a view waits for its peers. Older releases do not say it, and wait half a second.
func peerWait(view overview.Cluster) time.Duration {
	return time.Duration(cmp.Or(view.WaitMS, 500)) * time.Millisecond
}

// viewOf returns the status of the cluster as one node sees it.
func viewOf(ctx context.Context, node *httpclient.Client) (view overview.Cluster, err error) {
	response, err := node.Do(ctx, httpclient.Request{Method: http.MethodGet, Path: "/v1/nodes"})
	if err != nil {
		return view, err
	}
	defer response.Body.Close()
	if err := json.NewDecoder(response.Body).Decode(&view); err != nil || len(view.Nodes) == 0 {
		return view, fmt.Errorf("%s did not return the status of a cluster: check that --url names a raftnode of this version", response.Request.URL.Host)
	}
	return view, nil
}

// worst returns the most useful error. It prefers an error from a node that could be reached.
func worst(errs []error) error {
	for _, err := range errs {
		if !httpclient.Unreachable(err) {
			return err
		}
	}
	return errs[0]
}

// show prints a table, or JSON.
func (s *session) show(c overview.Cluster) error {
	if s.json {
		return json.NewEncoder(s.stdout).Encode(c)
	}
	_, err := io.WriteString(s.stdout, table(c))
	return err
}

// frame prints one update of --watch. On a terminal it overwrites the previous update line by line, to avoid flicker.
func (s *session) frame(c overview.Cluster, err error) error {
	text := table(c)
	if err != nil {
		text = s.explain(err) + "\n"
	}
	f, ok := s.stdout.(*os.File)
	switch {
	case s.json && err == nil:
		return s.show(c)
	case s.json:
		return json.NewEncoder(s.stdout).Encode(map[string]string{"error": s.explain(err)})
	case ok && term.IsTerminal(int(f.Fd())):
		const home, endOfLine, below = "\x1b[H", "\x1b[K\n", "\x1b[J"
		text = home + strings.ReplaceAll(text, "\n", endOfLine) + below
	default:
		text += "\n"
	}
	_, err = io.WriteString(s.stdout, text)
	return err
}

// table returns the id of the cluster, a row for each node, and the problems.
func table(c overview.Cluster) string {
	var b strings.Builder
	fmt.Fprintf(&b, "cluster %s\n", c.ID)
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "NODE\tROLE\tTERM\tLEADER\tLAST\tCOMMIT\tAPPLIED\tLAG\tCONTACT\tDISK FREE\tHEARTBEATS")
	for _, n := range c.Nodes {
		if n.State == nil {
			fmt.Fprintf(w, "%s\tno answer\t-\t-\t-\t-\t-\t-\t-\t-\t-\n", n.ID)
			continue
		}
		role := n.Role
		if n.Suffrage != protocol.Voter {
			role = fmt.Sprintf("%s (%s)", role, cmp.Or(string(n.Suffrage), "no member"))
		}
		printNode(w, n, role, fmt.Sprint(n.Lag))
	}
	for _, s := range c.Strangers {
		printNode(w, s.Node, s.Role+" (other cluster)", "-")
	}
	w.Flush()
	for i, problem := range c.Problems {
		if i == 0 {
			b.WriteString("\n")
		}
		b.WriteString(problem + "\n")
	}
	return b.String()
}

func printNode(w io.Writer, n overview.Node, role, lag string) {
	fmt.Fprintf(w, "%s\t%s\t%d\t%s\t%d\t%d\t%d\t%s\t%s\t%s\t%s\n",
		n.ID, role, n.Term, orDash(string(n.Leader)), n.LastIndex, n.CommitIndex, n.AppliedIndex, lag, n.Contact(), n.DiskFree(), n.HeartbeatRate())
}
