package kv

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/raft/protocol"
)

// check is one health check. run returns nil if the node is healthy.
type check struct {
	name string
	run  func(ctx context.Context) error
}

// liveChecks need no quorum. A process that fails one should be restarted.
func (s *Service) liveChecks() []check {
	return []check{
		{"disk", func(context.Context) error {
			if st := s.replica.Status(); st.DiskHangs {
				return fmt.Errorf("the disk has finished no write for %v", time.Since(st.DiskWaiting).Round(time.Millisecond))
			}
			return s.replica.Err()
		}},
		{"replica", func(context.Context) error {
			select {
			case <-s.replica.Done():
				return errors.New("the replica has stopped")
			default:
				return nil
			}
		}},
	}
}

// readyChecks pass if the node can serve clients.
func (s *Service) readyChecks() []check {
	return []check{
		{"serving", func(context.Context) error {
			if s.stopping.Load() {
				return errors.New("this node is stopping")
			}
			return nil
		}},
		{"leader", func(context.Context) error {
			if s.replica.Status().Leader == "" {
				return errors.New("no leader is known")
			}
			return nil
		}},
		{"applied", s.checkApplied},
		{"read", func(ctx context.Context) error {
			ctx, cancel := context.WithTimeout(ctx, s.options.ReadyTimeout)
			defer cancel()
			return s.linearize(ctx)
		}},
		{"commit", s.checkCommit},
		{"cluster", s.checkCluster},
	}
}

// checkApplied fails if this node is far behind the cluster. Its own commit index cannot show that, because it ends with its own log.
func (s *Service) checkApplied(context.Context) error {
	st := s.replica.Status()
	committed := max(st.CommitIndex, st.DueIndex)
	if st.AppliedIndex+protocol.Index(s.options.ReadyLag) < committed {
		return fmt.Errorf("applied index %d is more than %d behind commit index %d", st.AppliedIndex, s.options.ReadyLag, committed)
	}
	if st.LagUnknown {
		return errors.New("no leader has sent its commit index since this node started")
	}
	return nil
}

func (s *Service) livez(w http.ResponseWriter, r *http.Request) error {
	return s.runChecks(w, r, s.liveChecks())
}

func (s *Service) readyz(w http.ResponseWriter, r *http.Request) error {
	return s.runChecks(w, r, s.readyChecks())
}

// readyCheck handles /readyz/CHECK.
func (s *Service) readyCheck(w http.ResponseWriter, r *http.Request) error {
	name := strings.TrimPrefix(r.URL.Path, "/readyz/")
	for _, c := range s.readyChecks() {
		if c.name == name {
			return s.runChecks(w, r, []check{c})
		}
	}
	return reject(http.StatusNotFound, "not_found", "there is no check %q", name)
}

// runChecks runs the checks that the query does not exclude, and responds with one line per check.
func (s *Service) runChecks(w http.ResponseWriter, r *http.Request, checks []check) error {
	values, err := query(r, "exclude")
	if err != nil {
		return err
	}
	for _, name := range values["exclude"] {
		at := slices.IndexFunc(checks, func(c check) bool { return c.name == name })
		if at < 0 {
			return badRequest("exclude=%q: there is no such check", name)
		}
		checks = slices.Delete(checks, at, at+1)
	}
	status := http.StatusOK
	var lines strings.Builder
	for _, c := range checks {
		err := c.run(r.Context())
		if _, warns := errors.AsType[warningError](err); warns {
			fmt.Fprintf(&lines, "[+]%s ok, but %v\n", c.name, err)
			continue
		}
		if err != nil {
			status = http.StatusServiceUnavailable
			fmt.Fprintf(&lines, "[-]%s %v\n", c.name, err)
			continue
		}
		fmt.Fprintf(&lines, "[+]%s ok\n", c.name)
	}
	s.setHeaders(w) // the read may have waited for a leader
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(status)
	_, _ = io.WriteString(w, lines.String()) // fails only if the client has gone
	return nil
}
