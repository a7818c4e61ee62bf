package maelstrom

import (
	"bytes"
	"io"
	"os"
	"sync"
)

// lastLine copies output and remembers its last line.
type lastLine struct {
	out io.Writer

	mu   sync.Mutex // guards tail
	tail []byte
}

// maxTail is how much of the output is remembered.
const maxTail = 4 << 10

func (l *lastLine) Write(b []byte) (int, error) {
	l.mu.Lock()
	l.tail = append(l.tail, b...)
	if more := len(l.tail) - maxTail; more > 0 {
		l.tail = append(l.tail[:0], l.tail[more:]...)
	}
	l.mu.Unlock()
	return l.out.Write(b)
}

func (l *lastLine) last() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return lastOf(l.tail)
}

// lastLineOf returns the last line of a file, or "" if it cannot be read.
func lastLineOf(path string) string {
	file, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer func() { _ = file.Close() }() // it was only read
	size, _ := file.Seek(0, io.SeekEnd)
	tail, _ := io.ReadAll(io.NewSectionReader(file, max(0, size-maxTail), maxTail))
	return lastOf(tail)
}

func lastOf(lines []byte) string {
	text := bytes.TrimSpace(lines)
	return string(bytes.TrimSpace(text[bytes.LastIndexByte(text, '\n')+1:]))
}
