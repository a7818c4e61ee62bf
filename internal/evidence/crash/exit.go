package crash

import (
	"errors"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
)

const (
	maxTailBytes = 1 << 20 // enough for the stacks of some thousand goroutines after a fatal error
	maxLineBytes = 1000
	maxAftermath = 20 // a program that printed more lines after an exception or a fatal line has survived it

	maxBeforeAbort = 5 // lines between a fatal line and the signal with which the program ends itself
)

// Exit is the error of a process that has ended.
type Exit struct {
	Text  string // for people: the exit status or signal, and the cause
	Node  string // "": the process is no node's
	Said  string // the headline of the cause, or else the last line that the process printed; see [LastMessage]
	Frame string // see Cause.Frame

	Above  string // the error above Said, if that is only a hint; see [AboveHint]
	Then   string // see Cause.Then
	Stdout string // the last line of the standard output, if Said is from the standard error and no cause is known
}

func (e *Exit) Error() string { return e.Text }

// WordsIn returns what the process of an [Exit] has said, with its error if that is only a hint. For other errors, it returns "".
func WordsIn(err error) string {
	exit, isExit := errors.AsType[*Exit](err)
	if !isExit {
		return ""
	}
	return phrase.WithError(exit.Above, exit.Said)
}

// Tail returns the last lines of a file that begin at or after the byte "from". It reads at most 1 MiB, and shortens long lines.
func Tail(path string, from int64) (lines []string, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return nil, err
	}
	start := max(from, size-maxTailBytes)
	raw, err := io.ReadAll(io.NewSectionReader(file, start, max(0, size-start)))
	text := strings.TrimRight(string(raw), " \t\r\n")
	if _, rest, found := strings.Cut(text, "\n"); found && start > from {
		text = rest // the first line lacks its beginning
	}
	for line := range strings.Lines(text) {
		if line = strings.TrimRight(line, "\r\n"); len(line) > maxLineBytes {
			line = line[:maxLineBytes] + "…"
		}
		lines = append(lines, strings.ToValidUTF8(line, "\uFFFD"))
	}
	return lines, err
}

// OfExit returns the cause that ended a process, given the last lines of each of its outputs. It prefers the surest kind, then the earlier
// output, then the later lines. Of crashes that follow from each other, it returns the first.
func OfExit(outputs ...[]string) (best Cause, found bool) {
	for _, lines := range slices.Backward(outputs) {
		var previous Cause
		for c := range Scan(slices.Values(lines)) {
			if follows(c, previous, lines[previous.Last:c.First-1]) {
				previous.Kind, previous.Then, previous.Last = Crash, c.String(), c.Last
				c = previous
			}
			previous = c
			if c.Untraced && c.Then == "" { // any tool may print such a line
				c.Kind = Fatal
			}
			if c.Kind >= best.Kind && (c.Kind == Crash || len(lines)-c.Last <= maxAftermath) {
				best = c
			}
		}
	}
	return best, best.Kind != 0
}

var onlySignal = regexp.MustCompile(`crashed by signal|^SIGABRT: |^Fatal Python error: Aborted|^terminate called (recursively|without)|` + workerSignal)

// follows reports whether a crash is a consequence of the cause before it, given the lines between them.
func follows(c, earlier Cause, between []string) bool {
	switch report := reportOf(earlier.Text); {
	case c.Kind != Crash || report != nil && report.CanSurvive || goPanic.MatchString(earlier.Text) && earlier.Frame == "":
		return false
	case onlySignal.MatchString(c.Text):
		return earlier.Kind == Crash || earlier.Kind == Fatal && len(between) <= maxBeforeAbort
	}
	unindented := slices.DeleteFunc(slices.Clone(between), func(line string) bool { return line == "" || line[0] == ' ' || line[0] == '\t' })
	return earlier.Kind == Crash && len(unindented) <= maxAftermath
}
