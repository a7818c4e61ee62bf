package observe

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"
)

// followInterval is how often Follow looks for new events.
const followInterval = 5 * time.Millisecond

// followBytes is the most that Follow reads of one log at a time, so that it needs little memory when it has fallen behind.
const followBytes = 1 << 20

// Follow calls handle() with every existing event in the logs and then with each new one, until the context ends. "logs" holds the path of
// each node's event log; the files need not exist yet. The events of one node come in order. Follow returns the context's error, or the
// first error in a log.
func Follow(ctx context.Context, logs map[string]string, handle func(Event)) error {
	var growing []*growingLog
	for _, path := range logs {
		growing = append(growing, &growingLog{path: path})
	}
	ticker := time.NewTicker(followInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
		for _, log := range growing {
			if err := log.read(handle); err != nil {
				return fmt.Errorf("event log %s: %w", log.path, err)
			}
		}
	}
}

// growingLog reads an event log that a node is still writing.
type growingLog struct {
	path    string
	decoder decoder
	offset  int64
	partial []byte // the beginning of a line that is still being written
}

// read handles the events written since the last call.
func (l *growingLog) read(handle func(Event)) error {
	if info, err := os.Stat(l.path); err == nil && info.Size() == l.offset {
		return nil
	}
	file, err := os.Open(l.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	added, err := io.ReadAll(io.NewSectionReader(file, l.offset, followBytes))
	if err = errors.Join(err, file.Close()); err != nil {
		return err
	}
	l.offset += int64(len(added))
	l.partial = append(l.partial, added...)
	for {
		line, rest, complete := bytes.Cut(l.partial, []byte("\n"))
		if !complete {
			return nil
		}
		l.partial = rest
		e, ok, err := l.decoder.next(line)
		if err != nil {
			return err
		}
		if ok {
			handle(e)
		}
	}
}
