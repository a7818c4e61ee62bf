package recording

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"math"
	"sync"
	"time"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/evidence/writelog"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/watch"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

// The switch never waits for the disk. Requests wait in memory, and those beyond this number are only counted.
const (
	maxUnwritten  = 50_000
	writeRequests = 100 * time.Millisecond
)

// Requests records the requests between the machines. Its zero value has none, as a run without machines.
type Requests struct {
	stop    func()             // ends the recording; it can be repeated
	asked   chan chan struct{} // see Summarize
	watcher *watch.Watcher     // nil without machines
	writes  *writelog.Tracker  // nil without test commands

	tracking sync.Mutex // guards writes
	rested   time.Time  // when noteResting last looked

	mu             sync.Mutex
	unwritten      []request.Record
	missed         uint64
	phase          request.Phase
	started        int64 // when the start ended
	ownFrom, ownTo int64 // in this time, the harness itself was the client
	observers      []func(request.Record)
}

// Begin begins to record. Without the requests a run can still be judged, so errors are only logged.
func (l *Requests) Begin(machines *lan.LAN, s *stage.Stage) {
	watcher, ended := watch.New(l.add), make(chan struct{})
	l.watcher = watcher
	l.asked = make(chan chan struct{})
	tally := request.NewTally()
	if s.System.Has(system.TestCommands) {
		key := tally.Summary().Key
		l.writes = writelog.NewTracker(func(t request.Token) request.Mark { return t.Mark(key) })
	}
	var writing sync.WaitGroup
	writing.Go(func() {
		if err := l.write(s.Folder, tally, ended); err != nil {
			s.Log.Warn("not all requests are recorded", "err", err)
		}
	})
	l.stop = sync.OnceFunc(func() {
		watcher.Close()
		close(ended)
		writing.Wait()
	})
	lan.Watch(machines, watcher)
}

// Close must come before the nodes are ended, or nobody would be seen to wait.
func (l *Requests) Close() {
	if l.stop != nil {
		l.stop()
	}
}

// Summarize writes the totals so far. It gives up if the recording has failed.
func (l *Requests) Summarize() {
	const patience = 10 * time.Second
	if l.asked == nil {
		return
	}
	done := make(chan struct{})
	select {
	case l.asked <- done:
		<-done
	case <-time.After(patience):
	}
}

// OfClients returns the requests that the clients have sent since a moment, and for whose replies they still wait.
func (l *Requests) OfClients(since int64) []request.Record {
	if l.watcher == nil {
		return nil
	}
	return l.watcher.Waiting(network.Clients, since)
}

// GivenUp returns the requests whose callers have closed their side of the connection at least so long ago.
func (l *Requests) GivenUp(ago time.Duration) []request.Record {
	if l.watcher == nil {
		return nil
	}
	return l.watcher.GivenUp(ago)
}

// WithWrites calls a function with the tracker of the writes of the test commands, if there is one. The load must rest. What the
// function sends from the machine of the clients is not recorded.
func (l *Requests) WithWrites(use func(*writelog.Tracker)) {
	if l.writes == nil {
		return
	}
	l.tracking.Lock()
	defer l.tracking.Unlock()
	from := record.Monotonic()
	l.setOwn(from, math.MaxInt64)
	use(l.writes)
	l.setOwn(from, record.Monotonic())
}

func (l *Requests) setOwn(from, to int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ownFrom = from
	l.ownTo = to
}

// Enter sets the phase of the next requests.
func (l *Requests) Enter(phase request.Phase) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.phase == request.Starting {
		l.started = record.Monotonic()
	}
	l.phase = phase
}

// Follow shows each further request to a function, which must not block.
func (l *Requests) Follow(observe func(request.Record)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.observers = append(l.observers, observe)
}

func (l *Requests) add(one request.Record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if one.From == network.Clients && l.ownFrom < one.Sent && one.Sent < l.ownTo {
		return
	}
	for _, observe := range l.observers {
		observe(one)
	}
	one.Phase = l.phase
	if one.Outcome == request.OK && one.Replied != 0 && one.Replied < l.started { // only its acknowledgement was late
		one.Phase = request.Starting
	}
	if len(l.unwritten) < maxUnwritten {
		l.unwritten = append(l.unwritten, one)
	} else {
		l.missed++
	}
}

// trackWrites shows a batch to the tracker. "hasMissed" says that requests after it are missing.
func (l *Requests) trackWrites(batch []request.Record, hasMissed bool) {
	if l.writes == nil {
		return
	}
	l.tracking.Lock()
	defer l.tracking.Unlock()
	for i := range batch {
		l.writes.Add(&batch[i])
	}
	if hasMissed {
		l.writes.Stop()
	}
}

// noteResting shows the tally the idle connections. One that is idle for long only listens, or is spare.
func (l *Requests) noteResting(tally *request.Tally) {
	const pause = 250 * time.Millisecond
	l.mu.Lock()
	phase := l.phase
	l.mu.Unlock()
	if phase != "" || time.Since(l.rested) < pause {
		return
	}
	l.rested = time.Now()
	for _, c := range l.watcher.Idle() {
		if c.Idle >= request.LongIdle {
			tally.Rests(c.Kind)
		}
		tally.Rests(request.Kind{From: c.From, To: c.To, Name: request.AnyName})
	}
}

// noteErrorInside keeps what the judge needs of a reply's body, which is not stored.
func noteErrorInside(r *request.Record) {
	if r.Outcome != request.Error {
		r.ErrorInside, _ = suite.ErrorInside(request.ValuesOf(r).Exchange, r.Name)
	}
}

func (l *Requests) write(folder *runfolder.Folder, tally *request.Tally, ended <-chan struct{}) error {
	file, err := createRotating(folder.Dir, runfolder.RequestsFile, runfolder.OlderRequestsFile)
	if err != nil {
		return err
	}
	var batch []request.Record
	var lines bytes.Buffer
	encoder := json.NewEncoder(&lines)
	for last := false; !last; {
		var summarized chan struct{}
		select {
		case summarized = <-l.asked:
		case <-time.After(writeRequests):
		case <-ended:
			last = true
		}
		l.mu.Lock()
		batch, l.unwritten = l.unwritten, batch[:0]
		hasMissed := l.missed > 0
		l.mu.Unlock()
		for i := range batch {
			noteErrorInside(&batch[i])
			batch[i] = tally.Add(batch[i])
			err = cmp.Or(err, encoder.Encode(&batch[i])) // a pointer saves an allocation
		}
		l.trackWrites(batch, hasMissed)
		l.noteResting(tally)
		_, writeErr := lines.WriteTo(file)
		lines.Reset()
		err = cmp.Or(err, writeErr)
		if summarized != nil {
			err = cmp.Or(err, folder.WriteJSON(runfolder.RequestTotalsFile, tally.Summary()))
			close(summarized)
		}
	}
	summary := tally.Summary()
	summary.Missed = l.missed
	return errors.Join(err, file.Close(), folder.WriteJSON(runfolder.RequestTotalsFile, summary))
}
