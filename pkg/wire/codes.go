package wire

import (
	"context"
	"errors"
	"strings"
)

const (
	codeError         = "error"
	codeMalformed     = "malformed"
	codeTooLarge      = "too_large"
	codeUnknownMethod = "unknown_method"
	codeUnencodable   = "unencodable"

	maxErrorText = 1 << 10 // bytes; longer texts are truncated
)

// Error is an error in a response, sent in the form "code: text". At the client it unwraps to the error that has this code in
// ClientOptions.Codes.
type Error struct {
	Code string // lower-case letters, digits and underscores
	Text string
	err  error
}

func (e *Error) Error() string { return e.Code + ": " + e.Text }

// Unwrap returns the error for e.Code in the Codes table, or nil if the code is not listed.
func (e *Error) Unwrap() error { return e.err }

// Code is one row of Codes.
type Code struct {
	Name string // as sent: lower-case letters, digits and underscores
	Err  error
}

// Codes maps an application's errors to the codes sent in responses, so that errors.Is works at the client. Client
// and server use the same table. The package adds these codes: error, malformed, too_large, unknown_method,
// unencodable, timeout, canceled.
type Codes []Code

// all returns c followed by the package's own codes.
func (c Codes) all() Codes {
	return append(c[:len(c):len(c)],
		Code{codeError, ErrRemote},
		Code{codeMalformed, ErrMalformed},
		Code{codeTooLarge, ErrFrameTooLarge},
		Code{codeUnknownMethod, ErrUnknownMethod},
		Code{codeUnencodable, ErrUnencodable},
		Code{"timeout", context.DeadlineExceeded},
		Code{"canceled", context.Canceled},
	)
}

// Encode converts err to an *Error with the first code that matches it, or with the code "error". nil stays nil.
// Methods should return Encode's result: net/rpc sends only the text of an error, and treats an empty text as success.
func (c Codes) Encode(err error) error {
	if err == nil {
		return nil
	}
	if coded, ok := errors.AsType[*Error](err); ok {
		return coded
	}
	for _, row := range c.all() {
		if errors.Is(err, row.Err) {
			return &Error{Code: row.Name, Text: err.Error(), err: row.Err}
		}
	}
	return &Error{Code: codeError, Text: err.Error(), err: ErrRemote}
}

// decode parses the error text of a response. Text without a code, from other implementations, gets the code "error".
func (c Codes) decode(text string) *Error {
	code, rest, ok := strings.Cut(text, ": ")
	if !ok || !validCode(code) {
		return &Error{Code: codeError, Text: text, err: ErrRemote}
	}
	return &Error{Code: code, Text: rest, err: c.find(code)}
}

// normalise returns text as a server sends it: in the form "code: text", with a known code, and truncated.
func (c Codes) normalise(text string) string {
	code, _, ok := strings.Cut(text, ": ")
	if !ok || c.find(code) == nil {
		text = codeError + ": " + text
	}
	if len(text) > maxErrorText {
		text = strings.ToValidUTF8(text[:maxErrorText], "")
	}
	return text
}

// find returns the error of a code, or nil.
func (c Codes) find(code string) error {
	for _, row := range c.all() {
		if row.Name == code {
			return row.Err
		}
	}
	return nil
}

func validCode(code string) bool {
	return code != "" && strings.Trim(code, "abcdefghijklmnopqrstuvwxyz0123456789_") == ""
}
