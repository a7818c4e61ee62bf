package suite

import (
	"bytes"
	"encoding/binary"
	"regexp"
	"unicode/utf16"
	"unicode/utf8"
)

// Report is an XML file that a suite has written. It need not be about tests.
type Report struct {
	Name string
	Text []byte // with Err, at most its beginning
	Err  error  // why the file could not be read whole
}

// DescribeUnread returns the advice for an entry of [Try.Unread].
func DescribeUnread(entry string) string {
	return "a report of the suite could not be read (" + entry + "): let the suite write well-formed JUnit XML"
}

var (
	junitElement = regexp.MustCompile(`<test(suites?|case)\b`)
	// otherFormat matches the roots of the reports of NUnit, xUnit.net and Visual Studio.
	otherFormat = regexp.MustCompile(`<(test-run|assemblies|TestRun)\b`)
	declaration = regexp.MustCompile(`^\s*<\?xml\s[^>]*>`)
	// singleBytes matches the encodings in which each letter has the same number as in Unicode.
	singleBytes = regexp.MustCompile(`(?i)8859[-_]1\b|latin-?1\b|1252`)
	// colourInXML matches a terminal's sequence, also as pytest and Surefire escape it.
	colourInXML = regexp.MustCompile(`(\x1b|&#0*27;|&#x0*1[bB];|#x1B|&amp;#27;)\[[0-9;?]*[A-Za-z]`)
	// forbiddenInXML matches the control characters that XML does not allow, and references to them.
	forbiddenInXML = regexp.MustCompile(`[\x00-\x08\x0b\x0c\x0e-\x1f]|&#0*([0-8]|1[124-9]|2\d|3[01]);|&#x0*(?i:[0-8bcef]|1[\da-f]);`)
)

// repaired returns XML as package xml takes it: in UTF-8, and without control characters. Of an unknown encoding, it keeps the ASCII.
func repaired(text []byte) []byte {
	text = bytes.TrimPrefix(fromUTF16(text), []byte("\uFEFF"))
	declared := declaration.Find(text)
	text = text[len(declared):]
	if singleBytes.Match(declared) && !utf8.Valid(text) {
		text = fromLatin1(text)
	}
	text = bytes.ToValidUTF8(text, []byte("\uFFFD"))
	return forbiddenInXML.ReplaceAll(colourInXML.ReplaceAll(text, nil), nil)
}

func fromLatin1(text []byte) (decoded []byte) {
	for _, b := range text {
		decoded = utf8.AppendRune(decoded, rune(b))
	}
	return decoded
}

// fromUTF16 leaves a text without a byte order mark as it is.
func fromUTF16(text []byte) []byte {
	const byteOrderMark = 0xFEFF
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		if len(text) < 2 || order.Uint16(text) != byteOrderMark {
			continue
		}
		units := make([]uint16, len(text)/2)
		for i := range units {
			units[i] = order.Uint16(text[2*i:])
		}
		return []byte(string(utf16.Decode(units)))
	}
	return text
}
