package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/pflag"
	"golang.org/x/term"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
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
