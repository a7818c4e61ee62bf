package secret

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// distinct is the length from which a secret is also hidden inside a longer word.
const distinct = 8

// Hider hides secrets. The zero value hides nothing.
type Hider struct {
	forms   [][]byte // each secret as it is, and as programs quote it
	unusual [][]byte // those that are neither words nor numbers
}

// New returns a hider of the values of a map.
func New(secrets map[string]string) (h Hider) {
	forms := map[string]bool{}
	for _, value := range secrets {
		for _, once := range spellings(value) {
			for _, twice := range spellings(once) {
				forms[twice] = true
			}
		}
	}
	delete(forms, "")
	for _, form := range slices.Sorted(maps.Keys(forms)) {
		if h.forms = append(h.forms, []byte(form)); !isWord(form) {
			h.unusual = append(h.unusual, []byte(form))
		}
	}
	return h
}

func spellings(text string) []string {
	asJSON, _ := json.Marshal(text) // a string cannot fail
	quoted := strconv.Quote(text)
	return []string{
		text, string(asJSON[1 : len(asJSON)-1]), quoted[1 : len(quoted)-1], url.QueryEscape(text),
		strings.ReplaceAll(text, "'", `'\''`), strings.ReplaceAll(text, "${", "$${"),
	}
}

// Hide returns a text without the secrets.
func (h Hider) Hide(text string) string { return string(mask([]byte(text), h.forms)) }

// mask returns a copy of a text without these forms, or the text itself if it has none.
func mask(text []byte, forms [][]byte) []byte {
	masked, copied := maskShortened(text, forms), false
	for _, form := range forms {
		for from := 0; ; from++ {
			skip := bytes.Index(text[from:], form)
			if skip < 0 {
				break
			}
			if from += skip; len(form) < distinct && isInWord(text, from, from+len(form)) {
				continue
			}
			if !copied {
				masked, copied = bytes.Clone(masked), true
			}
			copy(masked[from:], bytes.Repeat([]byte("X"), len(form)))
		}
	}
	return masked
}

// ellipsis ends a line that the harness has shortened.
const ellipsis = "…"

// maskShortened is like mask, for the beginning of a form whose rest was cut off.
func maskShortened(text []byte, forms [][]byte) []byte {
	if !bytes.Contains(text, []byte(ellipsis)) {
		return text
	}
	masked, end := bytes.Clone(text), 0
	for part := range bytes.SplitSeq(text, []byte(ellipsis)) {
		if end += len(part); end == len(text) {
			break
		}
		for _, form := range forms {
			for n := min(len(form)-1, len(part)); n >= shortest; n-- {
				if bytes.HasSuffix(part, form[:n]) {
					copy(masked[end-n:], bytes.Repeat([]byte("X"), n))
					break
				}
			}
		}
		end += len(ellipsis)
	}
	return masked
}

var (
	endsInWord   = regexp.MustCompile(`(^|[^\\-])[a-zA-Z0-9]$`) // but not in \n or -p
	beginsInWord = regexp.MustCompile(`^[a-zA-Z0-9]`)
)

func isInWord(text []byte, from, to int) bool {
	return endsInWord.Match(text[max(0, from-2):from]) || beginsInWord.Match(text[to:min(len(text), to+1)])
}

// maskField is for a value in a record. Unless that is a sentence, a password such as "timeout" must not change it.
func (h Hider) maskField(text []byte) []byte {
	if bytes.ContainsAny(text, " =@") {
		return mask(text, h.forms)
	}
	return mask(text, h.unusual)
}

// Writer returns a writer that hides the secrets within each write.
func (h Hider) Writer(to io.Writer) io.Writer {
	if len(h.forms) == 0 {
		return to
	}
	return &writer{to, h}
}

type writer struct {
	to    io.Writer
	hider Hider
}

func (w *writer) Write(text []byte) (int, error) { return w.to.Write(mask(text, w.hider.forms)) }
