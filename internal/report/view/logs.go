package view

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Limits on how much of each log a Run keeps.
const (
	maxFirstLines = 500 // lines from the beginning of the log
	maxLastLines  = 2500
	maxLineBytes  = 2000
	maxNearLines  = 500 // on each side of the failure
)

// logs reads the logs of all processes. "failed" is the check whose surroundings must be kept, or nil.
func (r *reader) logs(failed *Check) {
	r.run.Logs = []Line{}
	files := [][2]string{{"harness", runfolder.HarnessLog}, {runfolder.ProxyName, filepath.Join(runfolder.ProxyName, "stderr.log")}}
	for _, n := range r.run.Nodes {
		files = append(files, [2]string{n.ID, filepath.Join(n.ID, "stdout.log")}, [2]string{n.ID, filepath.Join(n.ID, "stderr.log")})
		further, _ := fs.Glob(os.DirFS(r.folder.Path(n.ID)), "*.std???.log") // of init, and of further processes; the pattern is valid
		for _, name := range further {
			files = append(files, [2]string{n.ID, filepath.Join(n.ID, name)})
		}
	}
	commands, _ := fs.Glob(os.DirFS(r.folder.Path(runfolder.CommandsDir)), "*.std???.log") // the pattern is valid
	for _, name := range commands {
		files = append(files, [2]string{runfolder.CommandsDir, filepath.Join(runfolder.CommandsDir, name)})
	}
	if r.result.Clock == 0 {
		r.run.missing("The logs cannot be placed on the timeline: an older version of the harness made this run.")
		return
	}
	grown := r.growths()
	r.dateAlarm(failed, grown)
	for _, source := range files {
		from, file := source[0], source[1]
		lines, left, err := r.log(from, r.folder.Path(file), grown[file], failed)
		switch {
		case errors.Is(err, fs.ErrNotExist): // the process has never started
		case err != nil:
			r.run.missing("The log %s is incomplete: %v.", file, err)
		case left > 0:
			r.run.missing("%s of %s %s left out.", plural.Count(left, "line"), file, plural.Agree(left, "is", "are"))
		}
		r.run.Logs = append(r.run.Logs, lines...)
	}
	slices.SortStableFunc(r.run.Logs, func(a, b Line) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.From, b.From)) })
}

// log reads the first and the last lines of a log, and those around a failure. "left" is the number of omitted lines.
func (r *reader) log(from, path string, grown growth, failed *Check) (lines []Line, left int, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, 0, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	near := int64(0)
	if failed != nil && failed.At != nil {
		near = grown.sizeAt(*failed.At)
	}
	kept, left, err := ends(file, near)
	return r.date(from, kept, grown), left, cmp.Or(err, r.followTrails(from, file, grown))
}

// date gives each line its own time if that is exact and possible, or else the time at which the file had it. If neither is known, a line
// gets the time of the line before it.
func (r *reader) date(from string, raw []rawLine, grown growth) (lines []Line) {
	clock := r.wallClock(from)
	wrongClock := slices.ContainsFunc(r.result.Faults, func(f check.Fault) bool {
		return (f.Kind == check.FaultClock || f.Kind == check.FaultDrift) && f.Affects(from)
	}) || slices.ContainsFunc(r.result.Clocks, func(m runfolder.ClockMove) bool { return m.Node == from }) // a heal moves other clocks
	start := r.since(r.result.Clock)
	at, seen := start, 0 // the last "seen" lines have the time of the file
	for _, l := range raw {
		line := parseLine(l.text)
		if !line.time.IsZero() {
			at = clock.read(line.time.Sub(r.result.Started))
		}
		if written, known := grown.timeOf(l.offset); known && (line.time.Nanosecond() == 0 || wrongClock || at < start || at > written+clockSlack) {
			if at, seen = written, seen+1; len(lines) > 0 {
				at = max(at, lines[len(lines)-1].At)
			}
		} else {
			for ; seen > 0; seen-- { // they were printed before this one
				lines[len(lines)-seen].At = min(at, lines[len(lines)-seen].At)
			}
		}
		lines = append(lines, Line{At: at, From: from, Level: line.level, Text: line.text})
	}
	return lines
}

// dateAlarm gives a failure that is a line of output the time at which it was printed.
func (r *reader) dateAlarm(failed *Check, grown map[string]growth) {
	if failed == nil || failed.At != nil || grown[failed.finding.Place.File] == nil {
		return
	}
	place := failed.finding.Place
	file, err := os.Open(r.folder.Path(place.File))
	if err != nil {
		return // reading its lines reports the error
	}
	defer file.Close()
	_ = eachLine(file, func(l rawLine) {
		if at, known := grown[place.File].timeOf(l.offset); known && l.number == place.Line {
			failed.At = new(at)
		}
	})
}

// rawLine is the beginning of a line of a file.
type rawLine struct {
	number int // from 1
	offset int64
	text   string
}

func eachLine(from io.Reader, visit func(rawLine)) error {
	in, offset := bufio.NewReaderSize(from, 1<<16), int64(0)
	for number := 1; ; number++ {
		text, err := in.ReadSlice('\n')
		if len(text) > 0 {
			visit(rawLine{number, offset, string(bytes.TrimRight(text[:min(len(text), maxLineBytes)], "\r\n"))})
		}
		for offset += int64(len(text)); errors.Is(err, bufio.ErrBufferFull); offset += int64(len(text)) {
			text, err = in.ReadSlice('\n')
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}

// ends returns the first and the last lines of a stream and those around the offset "near", and the number of the others.
func ends(from io.Reader, near int64) (lines []rawLine, left int, err error) {
	var last []rawLine
	center := 0 // the number of the first line at or after near
	err = eachLine(from, func(l rawLine) {
		if center == 0 && l.offset >= near {
			center = l.number
		}
		if last = append(last, l); len(last) <= maxLastLines {
			return
		}
		if n := last[0].number; n <= maxFirstLines || center-maxNearLines <= n && n < center+maxNearLines {
			lines = append(lines, last[0])
		} else {
			left++
		}
		last = last[1:]
	})
	return append(lines, last...), left, err
}

// parsedLine is a log line in one of the common formats.
type parsedLine struct {
	time        time.Time
	level, text string
}

var (
	slogLine  = regexp.MustCompile(`^time=(\S+) level=(\w+) msg=(.*)$`)
	redisLine = regexp.MustCompile(`^\d+:[A-Z] (\d\d \w{3} \d{4} [\d:.]+) (.*)$`)
	plainLine = regexp.MustCompile(`^(?:\[\d+\] )?\[?(\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[.,]?\d*(?:Z|[+-]\d\d:?\d\d)?)\]?\s+(.*)$`)
)

func parseLine(text string) parsedLine {
	text = strings.ToValidUTF8(text[:min(len(text), maxLineBytes)], "\uFFFD")
	if found := slogLine.FindStringSubmatch(text); found != nil {
		return parsedLine{parseTime(found[1]), strings.ToLower(found[2]), unquoteMessage(found[3])}
	}
	for _, format := range []*regexp.Regexp{plainLine, redisLine} {
		if found := format.FindStringSubmatch(text); found != nil {
			return parsedLine{parseTime(found[1]), "", found[2]}
		}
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
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04:05.999Z0700", "2006-01-02 15:04:05.999", "02 Jan 2006 15:04:05.999"} {
		if t, err := time.ParseInLocation(layout, text, time.Local); err == nil {
			return t
		}
	}
	return time.Time{}
}
