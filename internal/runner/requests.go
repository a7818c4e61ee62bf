package runner

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"whitewater/internal/evidence/writelog"
	"whitewater/internal/network"
	"whitewater/internal/network/lan"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/watch"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// The switch never waits for the disk. Requests wait in memory, and those beyond this number are only counted.
const (
	maxUnwritten  = 50_000
	writeRequests = 100 * time.Millisecond
)

// requestLog records the requests between the machines.
type requestLog struct {
	stop    func()             // ends the recording; it can be repeated
	asked   chan chan struct{} // see summarize
	watcher *watch.Watcher     // nil without machines
	writes  *writelog.Tracker  // nil without test commands; others may use it once the recording has ended

	rested time.Time // when noteResting last looked

	mu        sync.Mutex
	unwritten []request.Record
	missed    uint64
	phase     request.Phase
	observers []func(request.Record)
}

// recordRequests begins to record. Without the requests a run can still be judged, so errors are only logged.
func (r *run) recordRequests(l *lan.LAN) {
	if r.record == nil {
		return
	}
	watcher, ended := watch.New(r.requests.add), make(chan struct{})
	r.requests.watcher = watcher
	r.requests.asked = make(chan chan struct{})
	r.steady.follow(&r.requests, watcher, l)
	tally := request.NewTally()
	if r.o.System.Has(system.TestCommands) {
		key := tally.Summary().Key
		r.requests.writes = writelog.NewTracker(func(t request.Token) request.Mark { return t.Mark(key) })
	}
	var writing sync.WaitGroup
	writing.Go(func() {
		if err := r.requests.write(r.record.folder, tally, ended); err != nil {
			r.stage.Log.Warn("not all requests are recorded", "err", err)
		}
	})
	r.requests.stop = sync.OnceFunc(func() {
		watcher.Close()
		close(ended)
		writing.Wait()
	})
	lan.Watch(l, watcher)
}

// close must come before the nodes are ended, or nobody would be seen to wait.
func (l *requestLog) close() {
	if l.stop != nil {
		l.stop()
	}
}

// summarize writes the totals so far. It gives up if the recording has failed.
func (l *requestLog) summarize() {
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

// ofClients implements [testcmd.Options.Open].
func (l *requestLog) ofClients(since int64) []request.Record {
	if l.watcher == nil {
		return nil
	}
	return l.watcher.Waiting(network.Clients, since)
}

// enter sets the phase of the next requests.
func (l *requestLog) enter(phase request.Phase) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.phase = phase
}

// follow shows each further request to a function, which must not block.
func (l *requestLog) follow(observe func(request.Record)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.observers = append(l.observers, observe)
}

func (l *requestLog) add(one request.Record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, observe := range l.observers {
		observe(one)
	}
	if one.Phase = l.phase; len(l.unwritten) < maxUnwritten {
		l.unwritten = append(l.unwritten, one)
	} else {
		l.missed++
	}
}

// trackWrites shows a batch to the tracker. "hasMissed" says that requests after it are missing.
func (l *requestLog) trackWrites(batch []request.Record, hasMissed bool) {
	if l.writes == nil {
		return
	}
	for i := range batch {
		l.writes.Add(&batch[i])
	}
	if hasMissed {
		l.writes.Stop()
	}
}

// noteResting shows the tally the idle connections. One that is idle for long only listens, or is spare.
func (l *requestLog) noteResting(tally *request.Tally) {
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

func (l *requestLog) write(folder *runfolder.Folder, tally *request.Tally, ended <-chan struct{}) error {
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
