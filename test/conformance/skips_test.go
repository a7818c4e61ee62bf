//go:build linux && amd64

package conformance

import (
	"context"
	"errors"
	"net/netip"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"whitewater/internal/instrument/clock"
	"whitewater/internal/instrument/skip"
	"whitewater/internal/instrument/tracer"
)

type nothingAround struct{}

func (nothingAround) Busy() (time.Duration, skip.Obstacle) { return 1000 * time.Hour, skip.Obstacle{} }
func (nothingAround) Strands() bool                        { return false }
func (nothingAround) Fate(_, _ netip.AddrPort) skip.Fate   { return skip.Alive }

func newSkipper(t *testing.T, tr *tracer.Tracer, dir string) *skip.Skipper {
	s, err := skip.New(nothingAround{})
	check(t, err)
	t.Cleanup(func() { check(t, s.Close()) })
	_, err = clock.Join(s, "n1", tr, clock.Config{File: filepath.Join(dir, "clock")})
	check(t, err)
	return s
}

// skipAlong makes one skip after the other, so that waits also outlast their ends.
func skipAlong(t *testing.T, s *skip.Skipper) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() {
		var err error
		for err == nil {
			err = s.Skip(ctx, 17*time.Minute, 0, probeTime)
		}
		ended <- err
	}()
	return func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	}
}

// compareSkipped runs each kind of wait. One that is not skipped takes longer than a probe may.
func (p probes) compareSkipped(t *testing.T) {
	names := []string{"time_left", "socket_limits"}
	for name := range strings.FieldsSeq("sleeps polls events futexes queues timers") {
		names = append(names, name, name+"_with_signals")
	}
	for _, name := range names {
		// The sleep lasts until the first skip has begun. A wait on a socket that is older than that would be reported.
		// A skip waits for the timers of every socket that the node can see. So, like a machine, it must not see those of other tests.
		const script = `exec "$1" --own-network /bin/sh -c 'sleep 500; exec "$0" $1' "$1" $2`
		skipped := instruments{skips: true}.run(t, probeTime, script, string(p), name)
		compare(t, p.bare(t, name), skipped, false)
	}
}
