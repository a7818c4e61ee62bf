package main

import (
	"fmt"
	"io/fs"
	"os"
	"time"

	"whitewater/internal/base/logwriter"
	"whitewater/pkg/raft"
)

// completeEvents in the environment says that a test judges the node by its events. The node then waits for each event, and stops if it
// cannot write one: events that are dropped just before a kill leave no gap by which the test could notice. It is not a flag, so that one
// system file can start every release.
const completeEvents = "WHITEWATER_EVENTS=complete"

func (n *node) openEvents() (err error) {
	var log *raft.EventLog
	var file eventFile
	switch c := n.config; {
	case c.eventLog == "":
	case c.allEvents:
		log, err = raft.OpenEventLog(c.eventLog, c.raft.ID, n.incarnation)
	default:
		if file, err = n.openEventFile(c.eventLog); err == nil {
			log = raft.NewEventLog(file, c.raft.ID, n.incarnation)
		}
	}
	if err != nil {
		return fmt.Errorf("--event-log %w: %w", errUnusable, err)
	}
	n.registry.MustRegister(logwriter.Metric("raftnode", "events", file.Writer))
	n.events = newEvents(log, n.stdout)
	n.closers = append(n.closers, n.events.finish)
	return nil
}

// eventFile is a destination for events that cannot stop the node.
type eventFile struct {
	*logwriter.Writer
	file *os.File
}

func (n *node) openEventFile(path string) (eventFile, error) {
	options := logwriter.Options{
		Patience: n.config.raft.ElectionTimeout / 2, Linger: 2 * time.Second, MaxBytes: 4 << 20,
		OnLoss: func(err error) { n.logger.Warn("events are dropped", "file", path, "err", err) },
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		options.Patience = 0 // a reader must not set the pace of the node
		if info.Mode()&fs.ModeNamedPipe != 0 {
			// Opening a FIFO only for writing would wait for a reader.
			if file, err := os.OpenFile(path, os.O_RDWR, 0); err == nil {
				return eventFile{logwriter.New(file, options), file}, nil
			}
		}
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return eventFile{}, err
	}
	return eventFile{logwriter.New(file, options), file}, nil
}

// Close writes the last events.
func (f eventFile) Close() error {
	_ = f.Writer.Close() // a loss has been logged, and is no failure of the node
	return f.file.Close()
}
