package testcmd

import (
	"bytes"
	"errors"
	"io"
	"os"
	"sync"
	"time"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/runfolder"
)

// meter counts what the commands were served: requests that the switch has seen, and lines in the file $WHITEWATER_SERVED.
type meter struct {
	path string

	mu          sync.Mutex // guards the fields below
	total       runfolder.Answers
	refusedAt   time.Time // zero unless the last request was refused
	greeted     bool      // a preamble has succeeded since then
	reporting   bool      // a command has touched the file, so turns no longer count
	read        int64     // bytes of the file
	connections [4096]int // the latest that have had a request, each plus 1
	purposes    purposes
}

// untouched is the file's time of modification at first, in Unix seconds.
const untouched = 1

func (m *meter) create() error {
	const anyUser = 0o666 // services have users of their own
	return errors.Join(os.WriteFile(m.path, nil, anyUser), os.Chmod(m.path, anyUser), os.Chtimes(m.path, time.Time{}, time.Unix(untouched, 0)))
}

func (m *meter) observe(r request.Record) {
	m.mu.Lock()
	defer m.mu.Unlock()
	known := &m.connections[r.Connection%len(m.connections)]
	p := m.purposes.of(r.Kind)
	got := answerTo(r, p, *known != r.Connection+1)
	if p.MayWrite {
		m.countWrite(r, got)
	}
	if m.reporting && r.IsTurn() {
		return
	}
	meaning := protocols.Meaning(r)
	switch got {
	case served:
		m.total.Served++
		m.refusedAt = time.Time{}
		if meaning == request.Exists {
			m.total.Conflicts++
		} else if meaning == request.Missing {
			m.total.Missing++
		}
	case unclear:
		m.total.Unclear++
		m.refusedAt = time.Time{}
	case preamble:
		m.greeted = true
	case lost: // it neither ends a refusal nor is one
	case refused:
		m.refuse(describe(r))
		if meaning == request.Denied {
			m.total.Denied++
		}
	}
	*known = r.Connection + 1
}

// countWrite must be called with the lock.
func (m *meter) countWrite(r request.Record, got answer) {
	switch {
	case r.Outcome == request.OK:
		m.total.Writes++
	case got != served && (r.Arrived || r.Replied != 0) && protocols.Meaning(r) != request.Denied:
		m.total.MaybeWrites++
	}
}

// refuse must be called with the lock.
func (m *meter) refuse(how string) {
	m.total.Refused++
	m.total.Refusal, m.refusedAt, m.greeted = how, time.Now(), false
}

// driverEnded counts a refusal if commands report their successes, and there was none while a driver ran.
func (m *meter) driverEnded(c runfolder.Command, meanwhile runfolder.Answers) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.reporting && meanwhile.Served+meanwhile.Refused == 0 {
		m.refuse(c.String() + " reported no success")
	}
}

// isRefused reports whether the last request was refused. Load that has never been seen to be served may be invisible, so then only a
// recent refusal counts. So it is for drivers that only ping.
func (m *meter) isRefused() bool {
	const recent = 2 * time.Second
	m.mu.Lock()
	defer m.mu.Unlock()
	return !m.refusedAt.IsZero() && (m.total.Served > 0 && !m.greeted || time.Since(m.refusedAt) < recent)
}

// answers returns the counts so far.
func (m *meter) answers() runfolder.Answers {
	info, err := os.Stat(m.path) // a command that removes the file reports nothing
	m.mu.Lock()
	defer m.mu.Unlock()
	if err == nil && info.ModTime().Unix() != untouched {
		if m.reporting = true; info.Size() > m.read {
			m.readReports()
		}
	}
	return m.total
}

// readReports must be called with the lock.
func (m *meter) readReports() {
	const mostAtOnce = 1 << 20
	file, err := os.Open(m.path)
	if err != nil {
		return
	}
	defer file.Close()
	text, _ := io.ReadAll(io.NewSectionReader(file, m.read, mostAtOnce)) // the next call reads the rest
	m.read += int64(len(text))
	if lines := bytes.Count(text, []byte("\n")); lines > 0 {
		m.total.Served, m.refusedAt = m.total.Served+lines, time.Time{}
	}
}
