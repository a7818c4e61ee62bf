package view

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Limits on how much of each log a Run keeps.
const (
	maxFirstLines = 500 // lines from the beginning of the log
	maxLastLines  = 2500
	maxLineBytes  = 2000
)

// logs reads the logs of all processes.
func (r *reader) logs() {
	r.run.Logs = []Line{}
	files := map[string]string{"harness": "harness.log", "proxy": filepath.Join("proxy", "stderr.log")}
	for _, n := range r.run.Nodes {
		files[n.ID] = filepath.Join(n.ID, "stderr.log")
	}
	if r.result.Clock == 0 {
		r.missing("The logs cannot be placed on the timeline: an older version of the harness made this run.")
		return
	}
	for from, file := range files {
		lines, left, err := r.log(from, filepath.Join(r.dir, file))
		switch {
		case errors.Is(err, fs.ErrNotExist): // the process has never started
		case err != nil:
			r.missing("The log %s is incomplete: %v.", file, err)
		case left > 0:
			r.missing("%d lines of %s are left out.", left, file)
		}
		r.run.Logs = append(r.run.Logs, lines...)
	}
	slices.SortStableFunc(r.run.Logs, func(a, b Line) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.From, b.From)) })
}

// log reads the first and the last lines of a log. "left" is the number of omitted lines between them.
func (r *reader) log(from, path string) (lines []Line, left int, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, 0, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	clock := r.wallClock(from)
	at := clock.zero
	var last []Line
	scanner := bufio.NewScanner(file)
	scanner.Buffer(nil, 1<<20)
	for scanner.Scan() {
		line := parseLine(scanner.Text())
		if !line.time.IsZero() {
			at = clock.read(line.time.Sub(r.result.Started))
		}
		next := Line{At: at, From: from, Level: line.level, Text: line.text}
		if len(lines) < maxFirstLines {
			lines = append(lines, next)
			continue
		}
		last = append(last, next)
		if len(last) == 2*maxLastLines {
			last = append(last[:0], last[maxLastLines:]...)
			left += maxLastLines
		}
	}
	if surplus := len(last) - maxLastLines; surplus > 0 {
		last, left = last[surplus:], left+surplus
	}
	return append(lines, last...), left, scanner.Err()
}

// parsedLine is a log line in one of the common formats. A line without a time gets the time of the line before it.
type parsedLine struct {
	time        time.Time
	level, text string
}

var (
	slogLine  = regexp.MustCompile(`^time=(\S+) level=(\w+) msg=(.*)$`)
	plainLine = regexp.MustCompile(`^\[?(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[.,]?\d*(?:Z|[+-]\d\d:?\d\d)?)\]?\s+(.*)$`)
)

func parseLine(text string) parsedLine {
	text = strings.ToValidUTF8(text[:min(len(text), maxLineBytes)], "\uFFFD")
	if found := slogLine.FindStringSubmatch(text); found != nil {
		return parsedLine{parseTime(found[1]), strings.ToLower(found[2]), unquoteMessage(found[3])}
	}
	if found := plainLine.FindStringSubmatch(text); found != nil {
		return parsedLine{parseTime(found[1]), "", found[2]}
	}
	var fields map[string]any
	if strings.HasPrefix(text, "{") && json.Unmarshal([]byte(text), &fields) == nil {
		stamp, _ := cmp.Or(fields["ts"], fields["time"]).(string)
		level, _ := fields["level"].(string)
		return parsedLine{parseTime(stamp), strings.ToLower(level), text}
	}
	return parsedLine{text: text}
}

// unquoteMessage removes the quotes around the message at the beginning of slog's text.
func unquoteMessage(text string) string {
	if !strings.HasPrefix(text, `"`) {
		return text
	}
	message, attributes, _ := strings.Cut(text[1:], `"`)
	return message + attributes
}

func parseTime(text string) time.Time {
	text = strings.ReplaceAll(text, "/", "-")
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04:05.999Z0700", "2006-01-02 15:04:05.999"} {
		if t, err := time.Parse(layout, text); err == nil {
			return t
		}
	}
	return time.Time{}
}
