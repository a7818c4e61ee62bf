package step

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
)

// maxLine is how many bytes of a line are matched, and how many are read from a file at once.
const maxLine = 64 << 10

// Printed holds when a process of one of the nodes in Of has printed a matching line.
type Printed struct {
	Of   selector.Selector `yaml:"of"`   // the nodes whose standard output and standard error are read
	Line string            `yaml:"line"` // a regular expression that matches a part of the line
}

func (p Printed) pattern() (*regexp.Regexp, error) {
	pattern, err := regexp.Compile(p.Line)
	if err != nil {
		return nil, fmt.Errorf(`%w: write \ before a character that stands for itself`, err)
	}
	return pattern, nil
}

// awaitPrinted waits until a node has printed a matching line since the mark, and returns that node. Without a condition it returns "".
func awaitPrinted(ctx context.Context, s *stage.Stage, p Printed, within time.Duration) (string, error) {
	if !p.Of.Given() {
		return "", nil
	}
	nodes, err := p.Of.Pick(s.Pool(stage.IsPresent))
	if err != nil {
		return "", err
	}
	return p.await(ctx, s, nodes, within)
}

func (p Printed) await(ctx context.Context, s *stage.Stage, nodes []string, within time.Duration) (string, error) {
	pattern, err := p.pattern()
	if err != nil {
		return "", err
	}
	var outputs []*output
	for _, node := range nodes {
		paths, err := s.Folder.Outputs(node)
		if err != nil {
			return "", err
		}
		for _, path := range paths {
			file, err := os.Open(path)
			if err != nil {
				return "", err
			}
			defer file.Close()
			mark := s.Mark.Printed[path]
			if watched, isFirst := s.Mark.Watched[path]; isFirst && matchesOnce(io.NewSectionReader(file, watched, mark-watched), pattern) {
				return node, nil
			}
			outputs = append(outputs, &output{node: node, file: file, mark: mark, next: max(0, mark-maxLine)})
		}
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	node, err := firstToPrint(ctx, outputs, pattern)
	return node, stage.TimedOut(err, fmt.Sprintf("%s to print a line that matches `%s`", p.Of, p.Line), within, stage.MayHappen)
}

// matchesOnce reports whether exactly one line matches. A node may print such a line only in its start, while the harness still waits for
// the steady state. A line that recurs will come again, and a scenario may rely on its moment.
func matchesOnce(text io.Reader, pattern *regexp.Regexp) bool {
	matches := 0
	for lines := bufio.NewScanner(text); lines.Scan(); {
		if pattern.Match(lines.Bytes()) {
			matches++
		}
	}
	return matches == 1
}

// firstToPrint reads the outputs in turns, so that a node that prints much delays neither the others nor the end of the context.
func firstToPrint(ctx context.Context, outputs []*output, pattern *regexp.Regexp) (string, error) {
	buffer := make([]byte, maxLine)
	for {
		pause := poll
		for _, o := range outputs {
			if err := ctx.Err(); err != nil {
				return "", err
			}
			n, err := o.file.ReadAt(buffer, o.next)
			if err == nil {
				pause = 0 // the file has more
			} else if !errors.Is(err, io.EOF) {
				return "", err
			}
			if o.scan(buffer[:n], pattern) {
				return o.node, nil
			}
		}
		if err := sleep.For(ctx, pause); err != nil {
			return "", err
		}
	}
}

// output is a file that a process prints to. Reading begins before the mark, because the mark can be in the middle of a line.
type output struct {
	node string
	file *os.File
	mark int64  // only lines that end after this position count
	next int64  // the position of the first byte that has not been scanned
	line []byte // the beginning of a line that has not ended yet
}

// scan takes the next bytes of the file, and reports whether they end a line that matches.
func (o *output) scan(text []byte, pattern *regexp.Regexp) bool {
	for part := range bytes.Lines(text) {
		o.next += int64(len(part))
		o.line = append(o.line, part[:min(len(part), maxLine-len(o.line))]...)
		if part[len(part)-1] != '\n' {
			break
		}
		if o.next > o.mark && pattern.Match(bytes.TrimRight(o.line, "\r\n")) {
			return true
		}
		o.line = o.line[:0]
	}
	return false
}
