package maelstrom

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"whitewater/internal/network/maelstrom"
)

// liveLog prints messages and the nodes' output while a test runs.
type liveLog struct {
	mu  sync.Mutex // guards out
	out io.Writer
}

func (l *liveLog) print(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	fmt.Fprintf(l.out, time.Now().Format("15:04:05.000 ")+format+"\n", args...)
}

// messages returns a function that prints a message; nil unless that is wanted.
func (l *liveLog) messages(wanted bool, event string) func(maelstrom.Message) {
	if !wanted {
		return nil
	}
	return func(m maelstrom.Message) { l.print("%s %s -> %s %s", event, m.Src, m.Dest, m.Body) }
}

// follow prints the lines that the nodes write to standard error, if that is wanted, until stop is called.
func (l *liveLog) follow(wanted bool, dir string, nodes []string) (stop func()) {
	const pause = 50 * time.Millisecond
	if !wanted {
		return func() {}
	}
	ended, printed := make(chan struct{}), map[string]int64{}
	var wg sync.WaitGroup
	wg.Go(func() {
		for last := false; !last; {
			select {
			case <-ended:
				last = true
			case <-time.After(pause):
			}
			for _, node := range nodes {
				for line := range bytes.Lines(readFrom(filepath.Join(dir, node, stderrFile), printed[node])) {
					if text, whole := bytes.CutSuffix(line, []byte("\n")); whole || last {
						l.print("%s %s", node, text)
						printed[node] += int64(len(line))
					}
				}
			}
		}
	})
	return func() {
		close(ended)
		wg.Wait()
	}
}

// readFrom returns the end of a file; nothing if the node has not started yet.
func readFrom(path string, offset int64) []byte {
	file, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer func() { _ = file.Close() }() // it was only read
	text, _ := io.ReadAll(io.NewSectionReader(file, offset, 1<<62))
	return text
}
