package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"time"

	"whitewater/internal/cluster/host/container"
	"whitewater/internal/network/web"
	"whitewater/internal/system"
)

// readyPoll is the time between two checks whether a node is ready.
const readyPoll = 20 * time.Millisecond

// installTime is how long an entrypoint may take to make the program of its health check.
const installTime = 5 * time.Second

// NotReadyError is the error of a process that was started, and that exited or ran out of time before it was ready.
type NotReadyError struct {
	Exited bool
	err    error
}

func (e *NotReadyError) Error() string { return e.err.Error() }
func (e *NotReadyError) Unwrap() error { return e.err }

// notReady wraps the error of a wait for a process, unless the wait failed for a reason of the harness.
func notReady(ctx context.Context, n *Node, err error) error {
	select {
	case <-n.process.Exited():
		return &NotReadyError{Exited: true, err: err}
	case <-ctx.Done():
		return &NotReadyError{err: err}
	default:
		return err
	}
}

// readyLine returns a function that recognises a node's ready line. It returns nil if the system prints no such line.
func readyLine(r system.Ready) func(string) bool {
	if r.Output == "" {
		return nil
	}
	return regexp.MustCompile(r.Output).MatchString // cannot panic: package system has validated the pattern
}

// awaitService waits until the node's process can serve. The system file defines how to test this.
func (s *starter) awaitService(ctx context.Context, n *Node) error {
	defer s.opts.onWait(n.title(), "")
	limit := describeLimit(ctx)
	if n.spec.Ready.Output != "" {
		s.opts.onWait(n.title(), limit+"it has not printed its ready line")
		_, err := n.process.AwaitReady(ctx)
		return err
	}
	var problem error
	gate := newHealthGate(n)
	for began := time.Now(); !n.untested.Load(); {
		wait := gatePoll
		if gate.allows(ctx) {
			var err error
			wait, err = gate.check(ctx, s.probeOf(n))
			if err == nil {
				return nil
			}
			if errors.Is(err, container.ErrNoProgram) && time.Since(began) > installTime {
				return &SettingsError{fmt.Errorf("the health check of %s cannot run: %w", n.title(), err)}
			}
			if problem == nil || ctx.Err() == nil { // otherwise err only says that time has run out
				problem = err
			}
		} else if problem == nil {
			problem = gate.whyClosed()
		}
		s.opts.onWait(n.title(), limit+explain(n.process, problem).Error())
		select {
		case <-time.After(wait):
		case <-n.process.Exited():
			return fmt.Errorf("%s ended before it was ready: %w", n.title(), n.process.End().StartErr(n.ID))
		case <-ctx.Done():
			return fmt.Errorf("%s was not ready in time: %w; its logs are in %s", n.title(), problem, n.Dir)
		}
	}
	return nil
}

// describeLimit returns the beginning of a text about a wait that begins now; "" if the wait has no limit.
func describeLimit(ctx context.Context) string {
	end, ok := ctx.Deadline()
	if !ok {
		return ""
	}
	return fmt.Sprintf("(at most %v) ", time.Until(end).Round(time.Second))
}

// probe returns nil if a process can serve, and otherwise also how long to wait before the next test.
type probe func(context.Context) (time.Duration, error)

// probeOf returns the test of a node's present process. It does not read the node, which a restart changes.
func (s *starter) probeOf(n *Node) probe {
	r := n.spec.Ready
	if r.Run == nil && r.Ask == "" {
		addresses, oneIsEnough := n.addresses(), n.system.Compose
		return func(ctx context.Context) (time.Duration, error) {
			if r.HTTP != "" {
				return readyPoll, responds(ctx, r.HTTP, s.caller.TLS)
			}
			return readyPoll, listens(ctx, addresses, oneIsEnough)
		}
	}
	question, err := n.question(r.Run, r.Ask, r.URL)
	question.OK = r.OK
	return func(ctx context.Context) (time.Duration, error) {
		if err != nil {
			return askPoll, err
		}
		ctx, cancel := context.WithTimeout(ctx, r.Timeout.Or(answerTime))
		defer cancel()
		a, err := s.caller.Answer(ctx, question, false)
		if err == nil {
			_, err = a.Evaluate(question)
		}
		return max(askPoll, a.Used), err
	}
}

// responds returns nil if an HTTP request succeeds.
func responds(ctx context.Context, url string, config *tls.Config) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	transport := web.Transport(config)
	transport.DisableKeepAlives = true
	response, err := (&http.Client{Transport: transport}).Do(request)
	if err != nil {
		return err
	}
	if err := response.Body.Close(); err != nil {
		return err
	}
	if response.StatusCode/100 != 2 {
		return fmt.Errorf("%s: status %d", url, response.StatusCode)
	}
	return nil
}

// addresses returns where the process is meant to listen.
func (n *Node) addresses() (all []string) {
	for _, port := range n.system.PortsOf(n.part) {
		all = append(all, n.place.Listen[port])
	}
	return all
}

// listens returns nil if all addresses take a connection. In a compose file one is enough, because such files publish unused ports, too.
func listens(ctx context.Context, addresses []string, oneIsEnough bool) (err error) {
	for _, address := range addresses {
		var conn net.Conn
		if conn, err = (&net.Dialer{}).DialContext(ctx, "tcp", address); err == nil {
			err = conn.Close()
		}
		if (err == nil) == oneIsEnough {
			break
		}
	}
	return err
}
