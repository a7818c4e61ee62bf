package testcmd

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// stopFaults is the program in $ANTITHESIS_STOP_FAULTS. Its request is a file whose name ends in the seconds, and which the harness
// removes once no fault is active. So it needs no network, which a fault may have cut.
const stopFaults = `#!/bin/sh
case $1 in
'' | . | *[!0-9.]* | *.*.*)
	echo "usage: $0 SECONDS" >&2
	exit 2
	;;
esac
request=$(mktemp -d "${0%/*}/new.XXXXXX") && mv "$request" "$request=$1" || exit
while [ -e "$request=$1" ]; do sleep 0.02; done
`

const (
	quietPoll = 20 * time.Millisecond
	maxQuiet  = time.Hour // a longer request gets this
)

// Quiet takes the requests of commands for a time without faults. A request waits until [Quiet.Allow] is called. At first, all are
// allowed. Allow and Await must be called from one goroutine.
type Quiet struct {
	dir    string
	record func(runfolder.Quiet)
	stop   func()

	mu      sync.Mutex    // guards the fields below
	allowed bool          // no fault is active, and none begins before Await has returned
	until   time.Time     // the end of the periods that have been granted
	asked   chan struct{} // closed while a request waits
	waits   bool
}

func newQuiet(dir string, record func(runfolder.Quiet)) (*Quiet, error) {
	q := &Quiet{dir: dir, record: record, allowed: true, asked: make(chan struct{})}
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.WriteFile(q.program(), []byte(stopFaults), 0o755)); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	var done sync.WaitGroup
	done.Go(func() {
		for sleep.For(ctx, quietPoll) == nil {
			q.look()
		}
	})
	q.stop = func() {
		cancel()
		done.Wait()
	}
	return q, nil
}

func (q *Quiet) program() string { return filepath.Join(q.dir, "stop-faults") }

// look grants the requests if that is allowed, and otherwise announces them.
func (q *Quiet) look() {
	q.mu.Lock()
	defer q.mu.Unlock()
	entries, _ := os.ReadDir(q.dir) // a command may have removed the folder, and can then ask for nothing
	for _, e := range entries {
		_, number, _ := strings.Cut(e.Name(), "=")
		seconds, err := strconv.ParseFloat(number, 64)
		switch {
		case err != nil:
		case q.allowed:
			long := time.Duration(min(seconds, maxQuiet.Seconds()) * float64(time.Second))
			q.record(runfolder.Quiet{From: record.Monotonic(), For: long})
			if end := time.Now().Add(long + 2*quietPoll); end.After(q.until) { // the command needs a moment to notice
				q.until = end
			}
			_ = os.Remove(filepath.Join(q.dir, e.Name())) // if it stays, its command hangs, which is reported
		case !q.waits:
			q.waits = true
			close(q.asked)
		}
	}
}

// Asked returns a channel that is closed once a request waits.
func (q *Quiet) Asked() <-chan struct{} {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.asked
}

// Allow says that no fault is active, and that none will begin before Await has returned.
func (q *Quiet) Allow() {
	q.mu.Lock()
	if q.allowed = true; q.waits {
		q.waits, q.asked = false, make(chan struct{})
	}
	q.mu.Unlock()
	q.look()
}

// Await returns when faults may begin again. Requests that overlap the present period extend it, but later ones wait for the next Allow.
// Otherwise commands that take turns could keep all faults away.
func (q *Quiet) Await(ctx context.Context) error {
	left := func(allowed bool) time.Duration {
		q.mu.Lock()
		defer q.mu.Unlock()
		q.allowed = q.allowed && allowed
		return time.Until(q.until)
	}
	if err := sleep.For(ctx, left(true)); err != nil {
		return err
	}
	return sleep.For(ctx, left(false))
}
