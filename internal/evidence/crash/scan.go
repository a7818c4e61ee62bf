package crash

import (
	"iter"
	"regexp"
	"strings"
)

// Kind says how surely a cause ends a process. Higher is surer.
type Kind int

// The kinds of causes.
const (
	Fatal     Kind = iota + 1 // a log line that says so
	Exception                 // a stack trace; the program may have caught the exception and logged it
	Crash                     // a panic, a failed assertion, a signal or a sanitizer's report
)

// Cause is one failure in a program's output.
type Cause struct {
	Kind        Kind
	Text        string // its headline
	Frame       string // the innermost frame outside the language's own library; "": none
	First, Last int    // its lines, from 1
	Untraced    bool   // it begins like a panic of Go, but lacks the stack that Go's runtime prints
	Then        string // the last crash that followed from it; only OfExit sets it
}

// String returns the headline, the frame, and what followed.
func (c Cause) String() string {
	text := c.Text
	if c.Frame != "" {
		text += ", in " + c.Frame
	}
	if c.Then != "" {
		text += "; then: " + c.Then
	}
	return text
}

var (
	goFile    = regexp.MustCompile(`^\s+(?:.*/)?([^/]+\.go:\d+)`)
	goStack   = regexp.MustCompile(`^goroutine \d+ .*\]:$|^runtime stack:`)
	goLibrary = regexp.MustCompile(`^(panic\(|(runtime|internal|sync|log|reflect|testing|bytes|container|encoding|fmt|maps|math|slices|sort|strconv|strings|time)[./]|` +
		`go\.uber\.org/zap|github\.com/(sirupsen/logrus|rs/zerolog)|k8s\.io/klog)`)
	cFrame   = regexp.MustCompile(`^\s+#\d+ (?:0x[0-9a-f]+ in )?(.+) (?:\S*/)?([^/\s]+:\d+)`)
	cLibrary = regexp.MustCompile(`^__|^operator (new|delete)|sanitizer|[amt]san_`)
	cSymbol  = regexp.MustCompile(`\((\w+\+0x[0-9a-f]+)\) ?\[0x`)
	pyFrame  = regexp.MustCompile(`^\s+File "(?:.*/)?([^/"]+)", line (\d+), in (\S+)`)
	thrown   = regexp.MustCompile(`^(Exception in thread ".*" |Unhandled exception\. |Caused by: )?[\w.$]*(Exception|Error|Throwable)\b`)
	// oneLine matches an error of Ruby, PHP or a shell, which names its place in its headline.
	oneLine   = regexp.MustCompile(`^\S+:\d+:in .* \([A-Z][\w:]+\)$|Fatal error: +Uncaught |` + unsetVariable)
	pyGroup   = regexp.MustCompile(`^ +\| `) // indents the members of an ExceptionGroup
	atFrame   = regexp.MustCompile(`^\s+at (.+)`)
	atLibrary = regexp.MustCompile(`^(java|javax|jdk|sun|scala|kotlin|clojure)\.|\bnode:`)
	fatalLine = regexp.MustCompile(`\b(FATAL|PANIC)\b|\[FTL\]|(?i:level"?[=:] ?"?(fatal|panic)|^fatal\b)|"s":"F"|^F\d{4,8} \d\d:|Assertion .* failed|^SIG(QUIT|SYS|TRAP): `)
)

// Scan returns the causes in the lines of one output, in order.
func Scan(lines iter.Seq[string]) iter.Seq[Cause] {
	return func(yield func(Cause) bool) {
		var open trace
		number := 0
		for line := range lines {
			number++
			line = strings.TrimRight(line, "\r\n")
			if open.takes(line) {
				open.Last, open.previous = number, line
				continue
			}
			if open.Kind != 0 && !yield(open.Cause) {
				return
			}
			open = begin(line)
			open.First, open.Last = number, number
		}
		if open.Kind != 0 {
			yield(open.Cause)
		}
	}
}

// trace is a cause whose lines are being read.
type trace struct {
	Cause
	previous string
	yields   bool                             // any other cause ends it
	next     func(t *trace, line string) bool // takes the next line if it belongs to the cause; nil: the cause is complete
}

// takes reports whether the next line belongs to the cause.
func (t *trace) takes(line string) bool {
	return t.next != nil && (!t.yields || begin(line).Kind == 0) && t.next(t, line)
}

// begin returns the trace that begins with a line. Its Kind is 0 if the line is no cause, or not yet.
func begin(line string) trace {
	t := trace{Cause: Cause{Kind: Crash, Text: strings.TrimSpace(line)}}
	switch report := reportOf(line); {
	case report != nil:
		t.Kind, t.next, t.yields = report.kind, report.next, strings.Contains(line, "crashed by signal")
		likeGo := strings.HasPrefix(line, "panic: ") || strings.HasPrefix(line, "fatal error: ")
		t.Untraced = likeGo && !isRuntimeError(line) // only Go's runtime has those words
		if IsSanitizer(line) {
			t.Text, _, _ = strings.Cut(sanitizer.FindString(line), " at pc ")
		}
	case strings.HasPrefix(strings.TrimLeft(line, " |"), "Traceback (most recent call last):") && (line[0] != ' ' || pyGroup.MatchString(line)):
		t.Kind, t.next = Exception, (*trace).inPython
	case oneLine.MatchString(line):
		t.Kind = Exception
	case thrown.MatchString(line):
		t.Kind, t.next = 0, (*trace).inException
		if strings.HasPrefix(line, "Exception in thread") || strings.HasPrefix(line, "AssertionError [ERR_ASSERTION]") {
			t.Kind = Exception
		}
	case fatalLine.MatchString(line):
		t.Kind = Fatal
		if strings.HasPrefix(line, "***") || strings.HasSuffix(line, ":") { // only a heading
			t.next, t.yields = (*trace).inDetails, true
		}
	default:
		t.Kind = 0
	}
	return t
}

// maxPreamble is how many lines may come before the first frame in the program's code.
const maxPreamble = 60

func (t *trace) inGo(line string) bool {
	if goPanic.MatchString(line) || t.Last-t.First > maxPreamble {
		return false
	}
	if t.Last == t.First && strings.HasPrefix(line, "runtime error: ") { // another goroutine has logged between the two parts of the headline
		t.Text = "panic: " + line
	}
	if goStack.MatchString(line) {
		t.Untraced = false
	}
	if strings.HasPrefix(line, "runtime/debug.Stack(") { // the program has recovered, and logs the stack itself
		t.Untraced = true
	}
	if file := goFile.FindStringSubmatch(line); file != nil && !goLibrary.MatchString(t.previous) {
		function := t.previous
		if i := strings.LastIndex(function, "("); i > 0 {
			function = function[:i]
		}
		t.Frame, t.next = function[strings.LastIndex(function, "/")+1:]+" ("+file[1]+")", nil
	}
	return true
}

func (t *trace) inRust(line string) bool {
	if !strings.HasSuffix(t.Text, ":") { // only since Rust 1.73 has the message a line of its own
		return false
	}
	t.Text, t.next = t.Text+" "+strings.TrimSpace(line), nil
	return true
}

func (t *trace) inSanitizer(line string) bool {
	if sanitizer.MatchString(line) || t.Last-t.First > maxPreamble {
		return false
	}
	if frame := cFrame.FindStringSubmatch(line); frame != nil && !cLibrary.MatchString(frame[1]+" "+frame[2]) {
		t.Frame, t.next = frame[1]+" ("+frame[2]+")", nil
	}
	return true
}

// inBacktrace reads frames as glibc's backtrace_symbols prints them. They have an offset in place of a line.
func (t *trace) inBacktrace(line string) bool {
	if t.Last-t.First > maxPreamble {
		return false
	}
	if frame := cSymbol.FindStringSubmatch(line); frame != nil && !strings.Contains(line, "/libc.so") {
		t.Frame, t.next = frame[1], nil
	}
	return true
}

// inDetails takes the first lines below a heading.
func (t *trace) inDetails(line string) bool {
	const most = 3
	if t.Last-t.First == most || line == "" {
		return false
	}
	t.Text += " " + strings.TrimSpace(line)
	return true
}

// inTerminate takes the message of a C++ exception.
func (t *trace) inTerminate(line string) bool {
	what, found := strings.CutPrefix(strings.TrimSpace(line), "what():")
	if found {
		t.Text += ": " + strings.TrimSpace(what)
	}
	return found
}

// inPython reads a traceback. It has the innermost frame last, and then the exception without indentation.
func (t *trace) inPython(line string) bool {
	line = pyGroup.ReplaceAllString(line, "")
	frame := pyFrame.FindStringSubmatch(line)
	switch {
	case frame != nil && (!strings.Contains(line, "/lib/python") || strings.Contains(line, "-packages/")):
		t.Frame = frame[3] + " (" + frame[1] + ":" + frame[2] + ")"
	case line != "" && line[0] != ' ':
		t.Text, t.next = line, nil
	}
	return true
}

// inException reads a stack trace of Java or JavaScript. The last "Caused by" is the origin.
func (t *trace) inException(line string) bool {
	if origin, found := strings.CutPrefix(line, "Caused by: "); found && t.Kind != 0 {
		t.Text, t.Frame = origin, ""
		return true
	}
	frame := atFrame.FindStringSubmatch(line)
	if frame == nil {
		return t.Kind != 0 && strings.HasPrefix(line, "\t")
	}
	t.Kind = Exception
	if t.Frame == "" && !atLibrary.MatchString(frame[1]) {
		t.Frame = frame[1]
	}
	return true
}
