package request

import (
	"regexp"
	"strings"
)

// Value stands for a value in the name of a request.
const Value = "{}"

var fixedWord = regexp.MustCompile(`^(?:[a-z_.-]*(?:[A-Z][a-z_.-]+){0,3}|v\d{1,2}(?:(?:alpha|beta)\d?)?)$`)

// termWithDigits matches the usual terms that have digits. No rule could tell s3 from the identifier k3.
var termWithDigits = regexp.MustCompile(`^(?i:oauth[12]|saml2|fido2|2fa|3ds2?|s3|ec2|k[38]s|i18n|l10n|a11y|e2e|b2[bc]|p2p|ipv[46]|http[23]|h2c|` +
	`sha(?:1|256|512)|md5|base64|utf8|x509|pkcs\d+|mp[34]|m3u8|web3|neo4j|log4j)$`)

const longestWord = 24

// Word returns a part of a path or of a key, or Value if it does not look like a word of the program.
func Word(text string) string {
	if len(text) > longestWord {
		return Value
	}
	if fixedWord.MatchString(text) {
		return text
	}
	hasTerm := false
	for part := range strings.FieldsFuncSeq(text, func(c rune) bool { return c == '-' || c == '_' || c == '.' }) {
		if termWithDigits.MatchString(part) {
			hasTerm = true
		} else if !fixedWord.MatchString(part) {
			return Value
		}
	}
	if !hasTerm {
		return Value
	}
	return text
}

// PlainWord is like Word, but takes terms such as oauth2 for values. Earlier releases made their names with it.
func PlainWord(text string) string {
	if len(text) > longestWord || !fixedWord.MatchString(text) {
		return Value
	}
	return text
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

// PurposeOfHTTP goes by the operation of GraphQL, or else by the method.
func PurposeOfHTTP(name string) Purpose {
	method, rest, _ := strings.Cut(name, " ")
	_, operation, _ := strings.Cut(rest, " ")
	reads := method == "GET" || method == "HEAD" || method == "OPTIONS" || IsReadingOperation(operation)
	return Purpose{MayWrite: !reads || strings.HasPrefix(operation, "mutation "), Removes: method == "DELETE"}
}

// IsReadingOperation reports whether an operation is one of GraphQL that changes nothing, as "query Price" is.
func IsReadingOperation(operation string) bool {
	kind, name, found := strings.Cut(operation, " ")
	isBatchOfMethods := strings.HasPrefix(name, "+")
	return found && !isBatchOfMethods && (kind == "query" || kind == "subscription")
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
	case "204":
		return NoContent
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
