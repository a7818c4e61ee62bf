package statement

import (
	"cmp"

	"whitewater/internal/network/request"
)

// Prepared is what a parser remembers of a statement.
type Prepared struct {
	Name   string
	secret bool // its arguments may hold a credential
}

// Prepare takes the name and the text of a statement.
func Prepare(name string, text []byte) Prepared { return Prepared{name, request.MentionsSecret(text)} }

// OrUnknown replaces a statement that was not remembered.
func (p Prepared) OrUnknown() Prepared { return cmp.Or(p, Prepared{Unknown, true}) }

// Show tells a request the values with which it runs the statement.
func (p Prepared) Show(to request.Pending, values []byte) {
	if p.secret {
		to.Conceals()
	}
	to.Carries(values)
}
