package crash

import (
	"regexp"
	"strings"
)

var (
	// errorWords matches what programs and checks say about a failure. A part of a path or of a setting's name does not count.
	errorWords = regexp.MustCompile(`(?i)(^|[\s\[("=:])(\w*error|\w*exception|err|emerg|crit(ical)?|fatal|fail(s|ed|ure)?|cannot|can't|could not|couldn't|unable|` +
		`denied|refused|not found|no such|invalid|unknown|unrecognized|missing|expected|mismatch|wrong|lost|twice|duplicated?)($|[\s\])":,!]|\.$)`)
	// noFailure matches lines that have such words, but say that the program goes on.
	noFailure = regexp.MustCompile(`(?i)\b(warn(ing)?|notice|note|info|debug|retry(ing)?|ignor(ed|ing))\b|\b(0|no|without) (errors?|failed|failures?|lost|missing)\b`)
	lowerCase = regexp.MustCompile(`[a-z]`)
	bullet    = regexp.MustCompile(`^(\s|[-*] )`)
)

// CauseLine returns the line that best explains why a program has failed, given the last lines of one of its outputs. That is the headline
// of a cause that [OfExit] knows, or the error above a stack at the end, or the first of the errors at the end, or the heading of a list at
// the end, or else the last line. Above a stack, any message will do if there is no error.
// A heading comes with the first lines below it.
func CauseLine(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	if c, found := OfExit(lines); found {
		return c.Text
	}
	if text, first := aboveStack(lines); first >= 0 {
		earlier := firstOfLastErrors(lines[:first])
		if isError(text) || earlier < 0 {
			return text
		}
		return withItems(lines[earlier:])
	}
	at := firstOfLastErrors(lines)
	if at < 0 {
		at = headingOfLastList(lines)
	}
	return withItems(lines[at:])
}

// isError reports whether a line speaks of a failure, and not of one after which the program goes on.
func isError(line string) bool {
	return errorWords.MatchString(line) && !noFailure.MatchString(line)
}

// firstOfLastErrors returns the index of the error from which the later ones probably follow; -1 if there is none near the end.
func firstOfLastErrors(lines []string) int {
	first, next := -1, len(lines)
	for i := len(lines) - 1; i >= 0 && next-i <= maxAftermath; i-- {
		if !isError(lines[i]) {
			continue
		}
		next = i
		isBanner := !lowerCase.MatchString(lines[i])
		isDetail := lines[i][0] == ' ' || lines[i][0] == '\t'
		if !isBanner && !isDetail {
			first = i
		}
	}
	return first
}

// headingOfLastList returns the index of the line that introduces all lines after it. Without one, that is the last line.
func headingOfLastList(lines []string) int {
	last := len(lines) - 1
	for i := last; i >= 0; i-- {
		if strings.Contains(lines[i]+" ", ": ") && !bullet.MatchString(lines[i]) {
			if countItems(lines[i:]) == last-i {
				return i
			}
			break
		}
	}
	return last
}

// countItems counts the lines that continue the first one. They follow its final colon, or look like what follows its last colon.
func countItems(lines []string) (n int) {
	heading := strings.TrimSpace(lines[0])
	colon := strings.LastIndex(heading+" ", ": ")
	if colon < 0 {
		return 0
	}
	words := len(strings.Fields(heading[colon+1:]))
	for _, line := range lines[1:] {
		isAlike := len(strings.Fields(line)) == words && !strings.Contains(line, ": ")
		if strings.TrimSpace(line) == "" || (words > 0 && !isAlike) {
			break
		}
		n++
	}
	return n
}

// withItems joins the first line and a few of those that continue it.
func withItems(lines []string) string {
	const most = 3
	text, items := strings.TrimSpace(lines[0]), countItems(lines)
	for _, item := range lines[1 : 1+min(items, most)] {
		if !strings.HasSuffix(text, ":") {
			text += ","
		}
		text += " " + strings.TrimSpace(item)
	}
	if items > most {
		text += ", …"
	}
	return text
}
