package crash

import (
	"regexp"
	"slices"
	"strings"
)

// Report is a kind of line by which a program reports a crash, be it its own or that of a worker. It counts whether or not the node exits.
type Report struct {
	Name    string
	Example string
	// CanSurvive means that the line ends neither a process nor a thread, so a later crash does not follow from it.
	CanSurvive bool

	words   []string // the line has one of them; they spare almost all lines the pattern
	pattern *regexp.Regexp
	kind    Kind // how surely it is the cause of an exit
	next    func(*trace, string) bool
}

// Reports returns the definition of a crash.
func Reports() []Report { return slices.Clone(reports) }

// Each pattern is as narrow as its runtime prints it: sound programs log words such as "panic", "fatal" and "assertion" too.
var reports = []Report{
	{"a panic or a fatal error of Go", "panic: assignment to entry in nil map", false, []string{"panic: ", "fatal error: ", "SIG"}, goPanic, Crash, (*trace).inGo},
	{
		"a panic in a handler of Go", "http: panic serving 10.0.0.1:4711: no leader", true,
		[]string{"panic serving"},
		regexp.MustCompile(`http2?: panic serving `), Exception, (*trace).inGo,
	},
	{
		"a panic of Rust", "thread 'main' panicked at src/log.rs:4:2:", false,
		[]string{"panicked", "fatal runtime"},
		regexp.MustCompile(`^thread '.*'( \(\d+\))? panicked at |^fatal runtime error: `), Crash, (*trace).inRust,
	},
	{
		"a sanitizer's error", "ERROR: AddressSanitizer: heap-use-after-free", false,
		[]string{"Sanitizer"},
		regexp.MustCompile(sanitizerError), Crash, (*trace).inSanitizer,
	},
	{
		"a data race or undefined behaviour", "WARNING: DATA RACE", true,
		[]string{"Sanitizer", "DATA RACE", "runtime error"},
		regexp.MustCompile(sanitizerWarning), Crash, (*trace).inSanitizer,
	},
	{
		"a failed assertion of C or PostgreSQL", "Assertion 'n > 0' failed.", false,
		[]string{"Assertion", "TRAP: "},
		regexp.MustCompile("Assertion [`'\"].* failed|^Assertion failed: |^TRAP: "), Crash, nil,
	},
	{
		"damaged memory, found by glibc", "free(): invalid pointer", false,
		[]string{"(): ", "double free", "detected ***"},
		regexp.MustCompile(`^((free|malloc|realloc|munmap_chunk)\(\): (invalid|corrupted|double free|unaligned)|double free or corruption|\*\*\* [a-z ]+ detected \*\*\*)`), Crash, nil,
	},
	{
		"an uncaught exception of C++", "terminate called after throwing an instance of 'std::out_of_range'", false,
		[]string{"terminate called"},
		regexp.MustCompile(`^terminate called (after throwing|without an active|recursively)`), Crash, (*trace).inTerminate,
	},
	{
		"a failed assertion of Java", "java.lang.AssertionError: gap", true,
		[]string{"AssertionError"},
		regexp.MustCompile(`\bjava\.lang\.AssertionError\b`), Exception, (*trace).inException,
	},
	{"a crash of the JVM", "#  SIGSEGV (0xb) at pc=0x7f2c", false, []string{"SIG"}, regexp.MustCompile(`^#  SIG[A-Z]+ \(`), Crash, nil},
	{"a crash of Python", "Fatal Python error: Segmentation fault", false, []string{"Fatal Python"}, regexp.MustCompile(`^Fatal Python error: `), Crash, nil},
	{"the heading of Redis's assertions", "=== ASSERTION FAILED ===", false, []string{"ASSERTION"}, regexp.MustCompile(`=== ASSERTION FAILED`), Fatal, nil},
	{
		"a failed assertion or a panic of Redis", "==> db.c:7 'n > 0' is not true", false,
		[]string{"is not true", "Guru"},
		regexp.MustCompile(`==> \S+:\d+ .* is not true|Guru Meditation: .*\w`), Crash, nil,
	},
	{"a signal in Redis", "Redis 7.2.4 crashed by signal: 11", false, []string{"by signal"}, regexp.MustCompile(`crashed by signal: \d`), Crash, (*trace).inBacktrace},
	{
		"a worker's SIGSEGV, SIGBUS, SIGILL or SIGFPE, as its parent logs it", "worker process 71 exited on signal 11", false,
		[]string{" signal ", "SIG", "Segmentation", "Bus error", "Illegal", "Floating"},
		regexp.MustCompile(workerSignal), Crash, nil,
	},
}

const (
	sanitizerError   = `ERROR: \w+Sanitizer: .*`
	sanitizerWarning = `WARNING: \w+Sanitizer: .*|^WARNING: DATA RACE|^\S+:\d+:\d+: runtime error: .*`
	// SIGKILL and SIGABRT are missing, because faults and watchdogs send them to sound workers.
	workerSignal = `\d\)? (was terminated by|exited on) signal (4|7|8|11)\b|exited with 'signal (4|7|8|11) |\(pid:\d+\) was sent SIG(SEGV|BUS|ILL|FPE)|` +
		`^` + signalWords + `( \(core dumped\))?$|: line \d+: +\d+ ` + signalWords
	signalWords = `(Segmentation fault|Bus error|Illegal instruction|Floating point exception)`
)

var (
	goPanic   = regexp.MustCompile(`^(panic: |fatal error: |SIG(SEGV|BUS|ILL|FPE|ABRT): )`)
	sanitizer = regexp.MustCompile(sanitizerError + "|" + sanitizerWarning)
)

// IsSanitizer reports whether a line begins the report of a sanitizer or a race detector. No program prints that on purpose.
func IsSanitizer(line string) bool { return sanitizer.MatchString(line) }

// IsReport reports whether a line begins one of the [Reports].
func IsReport(line string) bool { return reportOf(line) != nil }

// reportOf returns the report that a line begins, or nil.
func reportOf(line string) *Report {
	for i := range reports {
		if r := &reports[i]; slices.ContainsFunc(r.words, func(word string) bool { return strings.Contains(line, word) }) && r.pattern.MatchString(line) {
			return r
		}
	}
	return nil
}
