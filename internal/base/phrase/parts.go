package phrase

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// nextPart returns the length of the word, value or single character that begins at a position, and whether it differs between runs.
func nextPart(line string, at int) (n int, varies bool) {
	rest := line[at:]
	c, inWord := rest[0], at > 0 && isAlphanumeric(line[at-1])
	switch {
	case isAlphanumeric(c):
		return nextWord(line, at)
	case c == '/' && !inWord && pathLength(rest) > 1:
		return pathLength(rest), true
	case c == '-' && !inWord && len(rest) > 1 && isDigit(rest[1]), c == placeholder:
		return 1, true
	case strings.HasPrefix(rest, "\x1b["): // a colour
		return len(rest) - len(strings.TrimPrefix(strings.TrimLeft(rest[2:], "0123456789;"), "m")), true
	case strings.HasPrefix(rest, "µs"):
		return len("µs"), true
	}
	r, n := utf8.DecodeRuneInString(rest)
	return n, r == utf8.RuneError || r != '\t' && !unicode.IsPrint(r)
}

// nextWord is nextPart for a part that begins with a letter or a digit.
func nextWord(line string, at int) (n int, varies bool) {
	rest := line[at:]
	if at > 0 && (line[at-1] == '"' || line[at-1] == '\'') {
		// A quoted value with spaces is often the message itself, so its words count one by one.
		if end := strings.IndexAny(rest, "\"' "); end > 0 && rest[end] == line[at-1] && hasDigit(rest[:end]) {
			return end, true
		}
	}
	if isUUID(rest) {
		return len(uuidShape), true
	}
	for n < len(rest) && isAlphanumeric(rest[n]) {
		n++
	}
	if strings.HasPrefix(rest[n:], "/") && hasDigit(rest[:pathLength(rest)]) {
		return pathLength(rest), true
	}
	word := rest[:n]
	return n, hasDigit(word) || isCalendar(word) || len(word) >= shortestID && (isHex(word) || isRandom(word))
}

// pathLength returns the length of the path at the beginning of a text, without the punctuation that follows it.
func pathLength(text string) int {
	if end := strings.IndexAny(text, " \t\"'`\\,;()[]{}<>"); end >= 0 {
		text = text[:end]
	}
	return len(strings.TrimRight(text, ".:"))
}

const uuidShape = "00000000-0000-0000-0000-000000000000"

// isUUID reports whether a text begins with a UUID. One of its groups often has no digit, and would pass as a word.
func isUUID(text string) bool {
	if len(text) < len(uuidShape) || text[8] != '-' {
		return false
	}
	for i := range len(uuidShape) {
		if uuidShape[i] == '-' && text[i] != '-' || uuidShape[i] != '-' && !isHex(text[i:i+1]) {
			return false
		}
	}
	return true
}

// shortestID is the least length of an id that is recognised without a digit.
const shortestID = 8

// isRandom reports whether a word of letters has more odd pairs of letters than English words and names in CamelCase have.
func isRandom(word string) bool {
	mixed, odd := strings.ContainsFunc(word, unicode.IsLower) && strings.ContainsFunc(word, unicode.IsUpper), 0
	for i := 1; i < len(word); i++ {
		if mixed && word[i] <= 'Z' || !isUsualPair(word[i-1]|' ', word[i]|' ') {
			odd++
		}
	}
	return 2*odd > len(word)-1
}

// isUsualPair reports whether the lower-case letter b often follows a in English.
func isUsualPair(a, b byte) bool {
	followers := [26]string{
		"bcdfgiklmnprstuvwxy", "aeiloruy", "acehiklortuy", "adegilorsuy", "abcdefgilmnpqrstvwxy", "aefilortuy", "aeghilnorsu", "aeiortu",
		"abcdefglmnoprstvxz", "aeou", "aeins", "adefilostuvy", "abeimopsu", "acdefgiklnostuvy", "abcdfgiklmnoprstuvwx", "aehiloprstu",
		"u", "acdefgiklmnoprstuvy", "acehiklmnopstuy", "acehiloprstuwy", "abcdefgilmnprst", "aeio", "aehinor", "cipt", "eimnopst", "aeio",
	}
	return strings.IndexByte(followers[a-'a'], b) >= 0
}

// isCalendar reports whether a word is a part of a time stamp.
func isCalendar(word string) bool {
	switch word {
	case "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun", "AM", "PM":
		return true
	}
	return false
}

// isUnit reports whether a word is a unit that a program chooses by the size of the number before it.
func isUnit(word string) bool {
	switch word {
	case "ns", "us", "ms", "s", "B", "kB", "KB", "MB", "GB", "KiB", "MiB", "GiB":
		return true
	}
	return false
}

func isDigit(c byte) bool        { return '0' <= c && c <= '9' }
func isAlphanumeric(c byte) bool { return isDigit(c) || 'a' <= c|' ' && c|' ' <= 'z' }
func isHex(text string) bool     { return strings.TrimLeft(text, "0123456789abcdefABCDEF") == "" }

func hasDigit(text string) bool {
	for i := range len(text) {
		if isDigit(text[i]) {
			return true
		}
	}
	return false
}
