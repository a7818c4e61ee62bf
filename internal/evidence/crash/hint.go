package crash

import (
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/phrase"
)

var (
	// labelledPart matches a further part of an error. In PostgreSQL's log, it follows a prefix and has two spaces.
	labelledPart = regexp.MustCompile(`^(?i:detail|hint|help|note):\s|^LINE \d+: |\b(DETAIL|HINT|CONTEXT|STATEMENT|QUERY|LOCATION):  `)
	// remark matches a sentence in brackets, a pointer to the help or the web, and the beginning of a usage text.
	remark = regexp.MustCompile(`^\([A-Z][a-z]+ [^()]*\)$|^(Try|Run|See|Use|Type|For) .*(\bhelp\b|https?://)|^(?i:usage)( of \S+)?:`)
	// attachment matches the beginning of a part such as "[SQL: SELECT …]", which may have several lines.
	attachment = regexp.MustCompile(`^\[[A-Za-z]+: `)
)

// AboveHint takes the line of an output that would be quoted. If that is only a hint or a detail below an error, it returns the first
// line of the error. Otherwise it returns "".
func AboveHint(lines []string, quote string) string {
	hint := indexOfQuote(lines, quote)
	at := hint
	for at >= 0 {
		n := linesOfHint(lines[:at+1])
		if n == 0 {
			break
		}
		at -= n
	}
	if at < 0 || at == hint || !isCauseOf(lines[at], lines[at+1:hint+1]) {
		return ""
	}
	cause := strings.TrimSpace(lines[at])
	if strings.Contains(quote, cause) { // a quote can have a line of each output
		return ""
	}
	return shorten(cause)
}

// shorten leaves room in a summary for the hint below an error. The ellipsis of a cut must stay, because a part of a secret is
// recognised by it. It follows no space, since that would look like the sign in front of the hint.
func shorten(cause string) string {
	const longest = 200
	kept, isCut := strings.CutSuffix(phrase.Cut(cause, longest), "…")
	if !isCut {
		return kept
	}
	return strings.TrimRight(kept, " …") + "…"
}

// indexOfQuote returns the last line that a quote was made of; -1 if there is none.
func indexOfQuote(lines []string, quote string) int {
	for i, line := range slices.Backward(lines) {
		line = strings.TrimSpace(line)
		isHeading := strings.HasSuffix(line, ":") && strings.HasPrefix(quote, line)
		isOfSecondOutput := strings.HasSuffix(quote, "; "+line)
		if line == quote || isHeading || isOfSecondOutput {
			return i
		}
	}
	return -1
}

// linesOfHint returns the length of the hint with which some lines end; 0 if the last one stands by itself.
func linesOfHint(lines []string) int {
	last := lines[len(lines)-1]
	switch {
	case strings.TrimSpace(last) == "", labelledPart.MatchString(last), remark.MatchString(last):
		return 1
	case hasIndent(last) && !isError(last):
		return 1
	case strings.HasSuffix(last, "]"):
		return linesOfAttachment(lines)
	}
	return 0
}

// linesOfAttachment returns the length of the attachment that the last line closes; 0 if it closes none.
func linesOfAttachment(lines []string) int {
	open := 0
	for n := 1; n <= min(len(lines), maxAftermath); n++ {
		line := lines[len(lines)-n]
		open += strings.Count(line, "]") - strings.Count(line, "[")
		if attachment.MatchString(line) {
			return n
		}
		if open <= 0 {
			break
		}
	}
	return 0
}

// isCauseOf reports whether a line says more about a failure than the hints below it.
func isCauseOf(line string, hints []string) bool {
	line = strings.TrimSpace(line)
	isHeading := strings.TrimRight(line, ":{[") != line
	switch {
	case isHeading, noFailure.MatchString(line), slices.ContainsFunc(hints, stackLine.MatchString):
		return false
	case isError(line), labelledPart.MatchString(hints[0]), slices.ContainsFunc(hints, attachment.MatchString):
		return true
	case strings.TrimSpace(hints[0]) == "":
		return false
	}
	if hasIndent(hints[0]) { // sentences explain the line, but the items of a list do not
		last := hints[len(hints)-1]
		return strings.HasSuffix(last, ".") || strings.HasSuffix(last, "?")
	}
	return strings.Contains(line, ": ") // as in "program: message"
}

func hasIndent(line string) bool {
	return strings.HasPrefix(line, " ") || strings.HasPrefix(line, "\t")
}

// WithCause puts the error in front of a quote that is only a hint below it. The quote stays: it may be the reason below a heading
// after all, and users' patterns may match it.
func WithCause(lines []string, quote string) string {
	return phrase.WithError(AboveHint(lines, quote), quote)
}
