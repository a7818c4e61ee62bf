package cause

import (
	"bufio"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
)

// Alarm is a line that a sound program does not print.
type Alarm struct {
	Text      string
	Line      int  // from 1
	Sanitizer bool // no failed disk explains it
}

var alarming = regexp.MustCompile(`^(panic: |fatal error: |SIG(SEGV|BUS|ILL|FPE|ABRT): )|http2?: panic serving |\bjava\.lang\.AssertionError\b|` +
	"Assertion [`'\"].* failed|^Assertion failed: |^TRAP: |=== ASSERTION FAILED")

// mayAlarm spares almost all lines the regular expressions.
func mayAlarm(line string) bool {
	return slices.ContainsFunc([]string{"panic", " error: ", "SIG", "Assertion", "ASSERTION", "TRAP: ", "Sanitizer", "DATA RACE"},
		func(word string) bool { return strings.Contains(line, word) })
}

// Alarms reports each panic, failed assertion and sanitizer's report in an output, and each line that matches one of "more", unless the
// line matches one of "ignore". It looks at the first 4 KiB of each line. Logged exceptions and errors are no alarms.
func Alarms(output io.Reader, more, ignore []*regexp.Regexp, report func(Alarm)) error {
	reader := bufio.NewReaderSize(output, 4<<10)
	logged := "" // the last panic that a logger has announced
	for number := 1; ; number++ {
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
		known := mayAlarm(line) && (matches(alarming) || matches(rustPanic) || matches(sanitizer))
		if (known || slices.ContainsFunc(more, matches)) && !slices.ContainsFunc(ignore, matches) {
			report(Alarm{strings.ToValidUTF8(strings.TrimSpace(line[:min(len(line), maxLineBytes)]), "\uFFFD"), number, matches(sanitizer)})
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}
