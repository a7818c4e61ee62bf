package crash

import (
	"regexp"
	"strings"
)

var (
	// placeInText has one group for each way in which a headline names its own line of the source.
	placeInText = regexp.MustCompile(strings.Join([]string{
		`panicked at (?:'.*', )?(\S+:\d+):\d+`,          // Rust
		`(\S+:\d+): .*Assertion .* failed`,              // glibc
		`^Assertion failed: .* \((\S+: \S+: \d+)\)$`,    // musl
		`^(\S+:\d+):\d+: runtime error: `,               // UndefinedBehaviorSanitizer
		`==> (\S+:\d+) .* is not true`,                  // Redis
		`Guru Meditation: .* #(\S+:\d+)`,                // Redis
		`^TRAP: .*File: "([^"]+", Line: \d+)`,           // PostgreSQL
		`^F\d{4,8} [\d:.]+ +\d+ (\S+:\d+)\] Check fail`, // glog
	}, "|"))
	fileAndLine = regexp.MustCompile(`([^\s():"]+)(?::|: \S+: |", Line: )(\d+)`)
	// reporter matches a function that probably fails on behalf of its callers.
	reporter = regexp.MustCompile(`(?i)(^|[.:_])(panic|fatal|must|assert|abort|die\b|fail\b|check(err|state|argument|notnull)?\b|verify\b|require|ensure|raise|throw)[^.]*$`)
)

// Place returns the line of the source at which a program has failed, as in "src/wal.rs:41", given the headline and the frame of a cause.
// It returns "" if they name none, or one that unrelated failures share: a helper such as must or Panicf, or Rust's own library.
func Place(text, frame string) string {
	if named := placeInText.FindStringSubmatch(text); named != nil {
		frame = strings.Join(named[1:], "")
	} else if strings.Contains(frame, "+0x") { // a function and an offset
		return frame
	} else if i := strings.LastIndex(frame, "("); i > 0 && reporter.MatchString(frame[:i]) {
		return ""
	}
	found := fileAndLine.FindStringSubmatch(frame)
	if found == nil || strings.HasPrefix(found[1], "/rustc/") || strings.HasPrefix(found[1], "library/") {
		return ""
	}
	folders := strings.Split(found[1], "/") // the beginning of a long path may differ between nodes and runs
	return strings.Join(folders[max(0, len(folders)-2):], "/") + ":" + found[2]
}
