package statement

import (
	"bytes"
	"cmp"

	"whitewater/internal/network/request"
)

// Prepared is what a parser remembers of a statement.
type Prepared struct {
	Name   string
	secret bool // its arguments may hold a credential
	upsert bool
}

// Prepare takes the name and the text of a statement.
func Prepare(name string, text []byte) Prepared {
	return Prepared{Name: name, secret: request.MentionsSecret(text), upsert: isUpsert(text)}
}

// isUpsert reports whether a statement changes a row if it cannot insert it.
func isUpsert(text []byte) bool {
	for _, clause := range []string{"DO UPDATE", "do update", "DUPLICATE KEY", "duplicate key"} {
		if bytes.Contains(text, []byte(clause)) {
			return true
		}
	}
	return false
}

// OrUnknown replaces a statement that was not remembered.
func (p Prepared) OrUnknown() Prepared { return cmp.Or(p, Prepared{Name: Unknown, secret: true}) }

// Show tells a request the values with which it runs the statement.
func (p Prepared) Show(to request.Pending, values []byte) {
	if p.secret {
		to.Conceals()
	}
	if p.upsert || isUpsert(values) { // the values of a statement that was not prepared are its text
		to.Has(request.MayOverwrite)
	}
	to.Carries(values)
}
