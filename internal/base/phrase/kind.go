package phrase

import (
	"bytes"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	placeholder = '*'
	maxKind     = 160     // bytes
	MaxLine     = 4 << 10 // bytes of a line that decide its kind
	// separators join variable parts to one, as in a time stamp, an address or a list.
	separators = " ,.:;/+-_=@|"
)

// Kind returns a line with * in place of time stamps, numbers, ids, addresses, node names, durations, paths, and quoted words with digits.
// The result is valid UTF-8 of at most 160 bytes. Of a text with several lines, only the first counts.
func Kind(line string) string {
	line, _, _ = strings.Cut(line[:min(len(line), MaxLine)], "\n")
	line = strings.TrimSpace(line)
	kind := make([]byte, 0, 2*maxKind)
	for at := 0; at < len(line) && len(kind) < maxKind+len(separators); {
		n, varies := nextPart(line, at)
		switch part := line[at : at+n]; {
		case varies || isUnit(part) && bytes.HasSuffix(kind, []byte{placeholder, ' '}):
			kind = appendPlaceholder(kind)
		case part == " " && bytes.HasSuffix(kind, []byte{placeholder, ' '}): // padding depends on the width of a value
		default:
			kind = append(kind, part...)
		}
		at += n
	}
	end := min(len(kind), maxKind)
	for end < len(kind) && !utf8.RuneStart(kind[end]) {
		end--
	}
	return string(kind[:end])
}

// appendPlaceholder appends a placeholder, unless only separators follow the last one. It removes those, and padding.
func appendPlaceholder(kind []byte) []byte {
	if before := bytes.TrimRight(kind, separators); bytes.HasSuffix(before, []byte{placeholder}) {
		return before
	}
	for bytes.HasSuffix(kind, []byte("  ")) {
		kind = kind[:len(kind)-1]
	}
	return append(kind, placeholder)
}

// Pattern returns a regular expression that matches a part of every line of a kind. It can match other lines too.
func Pattern(kind string) string {
	var parts []string
	for part := range strings.SplitSeq(strings.ToValidUTF8(kind, string(placeholder)), string(placeholder)) {
		if hasLetter(part) {
			parts = append(parts, strings.ReplaceAll(regexp.QuoteMeta(part), "\t", `\t`))
		}
	}
	if parts == nil {
		return ".*"
	}
	return strings.TrimSpace(strings.Join(parts, ".*"))
}

func hasLetter(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }
