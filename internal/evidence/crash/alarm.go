package crash

import (
	"bufio"
	"errors"
	"io"
	"math"
	"regexp"
	"slices"
	"strings"
)

// Alarm is a line that a sound program does not print.
type Alarm struct {
	Text   string
	Line   int    // from 1
	Offset int64  // of the line's first byte
	Frame  string // see Cause.Frame

	// Both are false for a line that matches a pattern of the caller.
	Untraced   bool // see Cause.Untraced
	FailedCall bool // see [IsFailedCall]
}

// Alarms reports each of the [Reports] in an output, and each line that matches one of "more", unless the
// line matches one of "ignore". It looks at the first 4 KiB of each line. Logged exceptions and errors are no alarms.
func Alarms(output io.Reader, more, ignore []*regexp.Regexp, report func(Alarm)) error {
	unread := &io.LimitedReader{R: output, N: math.MaxInt64}
	reader := bufio.NewReaderSize(unread, 4<<10)
	logged := "" // the last panic that a logger has announced
	open := pending{report: report}
	defer open.close()
	for number := 1; ; number++ {
		offset := math.MaxInt64 - unread.N - int64(reader.Buffered())
		raw, cut, err := reader.ReadLine()
		line := string(raw)
		for cut && err == nil {
			_, cut, err = reader.ReadLine()
		}
		if line == "panic: " { // the process was killed before it could print the message
			line += logged
		} else if strings.Contains(line, "panic") && fatalLine.MatchString(line) {
			logged = line
		}
		matches := func(p *regexp.Regexp) bool { return p.MatchString(line) }
		forbidden := slices.ContainsFunc(more, matches)
		if (forbidden || reportOf(line) != nil) && !slices.ContainsFunc(ignore, matches) {
			open.begin(Alarm{Text: strings.ToValidUTF8(strings.TrimSpace(line[:min(len(line), maxLineBytes)]), "\uFFFD"), Line: number, Offset: offset})
			open.forbidden = forbidden
		} else {
			open.take(line)
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}

// pending is an alarm whose stack trace is being read.
type pending struct {
	alarm     *Alarm // nil: none
	stack     trace
	forbidden bool // the alarm matches a pattern of the caller
	report    func(Alarm)
}

func (p *pending) begin(a Alarm) {
	p.close()
	p.alarm, p.stack = &a, begin(a.Text)
	if strings.Contains(a.Text, "DATA RACE") {
		p.stack.next = (*trace).inGo
	}
}

func (p *pending) take(line string) {
	if p.alarm == nil {
		return
	}
	recovers := strings.HasPrefix(p.stack.previous, "net/http.") // the server's frame comes before that of the panic
	if !recovers && (!p.stack.takes(line)) {
		p.close()
	}
	p.stack.Last, p.stack.previous = p.stack.Last+1, strings.TrimSpace(line)
}

func (p *pending) close() {
	if p.alarm != nil {
		p.alarm.Frame = p.stack.Frame
		p.alarm.Untraced = p.stack.Untraced && !p.forbidden
		p.alarm.FailedCall = IsFailedCall(p.stack.Text) && !p.forbidden
		p.report(*p.alarm)
	}
	p.alarm = nil
}
