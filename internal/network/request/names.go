package request

import (
	"regexp"
	"strings"
)

// Value stands for a value in the name of a request.
const Value = "{}"

var fixedWord = regexp.MustCompile(`^(?:[a-z_.-]*(?:[A-Z][a-z_.-]+){0,3}|v\d{1,2}(?:(?:alpha|beta)\d?)?)$`)

// Word returns a part of a path or of a key, or Value if it does not look like a word of the program.
func Word(text string) string {
	const longest = 24
	if len(text) > longest || !fixedWord.MatchString(text) {
		return Value
	}
	return text
}

// OfHTTP returns the name of a request of HTTP.
func OfHTTP(method, target string) string {
	const deepest = 8
	path, _, _ := strings.Cut(target, "?")
	parts := strings.SplitN(strings.TrimPrefix(path, "/"), "/", deepest)
	for i, part := range parts {
		parts[i] = Word(part)
	}
	return method + " /" + strings.Join(parts, "/")
}

// HasIdempotencyKey reports whether one of the names of some headers is like Idempotency-Key.
func HasIdempotencyKey[V any](headers map[string]V) bool {
	for name := range headers {
		if strings.Contains(name, "dempoten") {
			return true
		}
	}
	return false
}

// PurposeOfHTTP goes by the method.
func PurposeOfHTTP(name string) Purpose {
	method, _, _ := strings.Cut(name, " ")
	reads := method == "GET" || method == "HEAD" || method == "OPTIONS"
	return Purpose{MayWrite: !reads, Removes: method == "DELETE"}
}

// MeaningOfHTTP takes a status such as 503.
func MeaningOfHTTP(status string) Meaning {
	switch status {
	case "407", "408":
		return Unavailable
	case "401", "429":
		return Denied
	case "409", "412":
		return Exists
	case "404", "410":
		return Missing
	}
	if strings.HasPrefix(status, "5") {
		return Unavailable
	}
	return Answered
}

// OutcomeOfHTTP returns OK or Error.
func OutcomeOfHTTP(status int) Outcome {
	if status >= 400 {
		return Error
	}
	return OK
}

const (
	maxSiblings = 32     // different words at one place of a path; if there are more, they are values
	maxPlaces   = 10_000 // at all further places, each word is a value
)

// place is the beginning of a path, or of the keys, at a server.
type place struct {
	node   string
	port   uint16
	prefix string
}

// paths learns the values that look like words, as in /users/alice, from their number.
type paths map[place]map[string]bool

// general returns the name of a request without the words that have turned out to be values.
func (p paths) general(k Kind) string {
	at := place{node: k.To, port: k.Port}
	if before, hasKey := strings.CutSuffix(k.Name, ":"+Value); hasKey {
		i := strings.LastIndex(before, " ") + 1
		return before[:i] + p.word(at, before[i:]) + ":" + Value
	}
	method, path, isHTTP := strings.Cut(k.Name, " /")
	if !isHTTP {
		return k.Name
	}
	for word := range strings.SplitSeq(path, "/") {
		at.prefix += "/" + p.word(at, word)
	}
	return method + " " + at.prefix
}

func (p paths) word(at place, word string) string {
	if p[at] == nil && len(p) < maxPlaces {
		p[at] = map[string]bool{}
	}
	if p[at] == nil || len(p[at]) > maxSiblings {
		return Value
	}
	p[at][word] = true
	return word
}
