package secret

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
)

const secretWords = `pass|pw|secret|token|key|auth|cred|salt|private|cookie|sig`

var (
	secretName = regexp.MustCompile(`(?i)` + secretWords)
	plainValue = regexp.MustCompile(`^[\w.,/=-]{0,19}$`)
	phrase     = regexp.MustCompile(`^[a-zA-Z.]+[ @][a-zA-Z. ]+$`)
	// setting matches switches, levels of logs, quantities, durations, versions, addresses, and URLs without a path.
	setting = regexp.MustCompile(`^(?:(?i:true|false|none|null|(en|dis)abled?|trace|debug|info|warn(ing)?|error|fatal|panic|critical)` +
		`|\d{1,5}[a-zA-Z]{0,3}|(\d{1,6}(\.\d+)?(h|m|[mun]?s))+|v?\d+(\.\d+)+|[a-z0-9.-]+:\d+|\w+://[\w.:-]+(/[a-z0-9_]{0,12})?|/[a-z0-9_./-]*|\.\.?/\S*)$`)
	// inner matches a password in a URL, in a list of options, or after a flag.
	inner = regexp.MustCompile(`://[^/:@\s]*:(\S+)@|(?i:` + secretWords + `)\w*["']?\s*(?:=|:[\s"'])\s*["']?([^\s&;,"']+)` +
		`|(?:^|\s)--?[\w.-]*(?i:pass|password|secret|token|key|auth) +["']?([^\s"'-][^\s"']*)`)
)

// shortest is the length of the shortest secret. A shorter one is a part of too many other texts.
const shortest = 4

// Of returns the secrets in a variable: its value if that or its name looks like one, and the passwords within it.
func Of(name, value string) []string {
	mixed := len(value) >= 10 && !isWord(value) && strings.ContainsAny(value, "0123456789") && value[0] != '-'
	if mixed || secretName.MatchString(name) || !plainValue.MatchString(value) && !phrase.MatchString(value) {
		return In(value)
	}
	return passwords(value)
}

// clearName matches the names in which a whole word says that they are secrets. AUTHOR and KEYMAP do not.
var clearName = regexp.MustCompile(`(?i)(pass(word|wd|phrase)|secret|token|apikey|(^|_)(pass|pw|key|auth|credential|cookie|salt)|_pwd)s?(_|\d|$)`)

// OfInherited is like [Of] for a variable that a program only inherits. A shell has many long values that are no secrets.
func OfInherited(name, value string) []string {
	if clearName.MatchString(name) {
		return In(value)
	}
	return passwords(value)
}

// IsPlain reports whether the name of a variable suggests no secret, and its value is short and needs no quotes in a shell.
func IsPlain(name, value string) bool {
	return !secretName.MatchString(name) && plainValue.MatchString(value)
}

// In returns the secrets in a text that is known to be one: the text, its long lines, and the passwords within it.
func In(text string) []string {
	all := []string{strings.TrimSpace(strings.TrimPrefix(text, "\uFEFF"))}
	for line := range strings.Lines(all[0]) {
		if line = strings.TrimSpace(line); len(line) >= distinct && line != all[0] {
			all = append(all, line)
		}
	}
	return append(slices.DeleteFunc(all, isHarmless), passwords(text)...)
}

func passwords(text string) (all []string) {
	for _, found := range inner.FindAllStringSubmatch(text, -1) {
		password := found[1] + found[2] + found[3]
		all = append(all, password)
		if plain, err := url.PathUnescape(password); err == nil && plain != password {
			all = append(all, plain)
		}
	}
	return slices.DeleteFunc(all, isHarmless)
}

func isHarmless(value string) bool { return len(value) < shortest || setting.MatchString(value) }

var word = regexp.MustCompile(`^(?:[a-zA-Z_-]{0,19}|\d+)$`)

// isWord reports whether a text could also be a name or a number in the record of a run.
func isWord(text string) bool { return word.MatchString(text) }
