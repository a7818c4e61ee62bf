package maelstrom

import "fmt"

// The error codes of Maelstrom's protocol that this package and its users distinguish.
const (
	CodeNodeNotFound = 1
	CodeNotSupported = 10
	CodeMalformed    = 12
	CodeNoKey        = 20
	CodePrecondition = 22
)

// codes holds all error codes of the protocol. After a definite error the operation has no effect, now or later.
var codes = map[int]struct {
	name     string
	definite bool
}{
	0:                {"timeout", false},
	CodeNodeNotFound: {"node not found", true},
	CodeNotSupported: {"not supported", true},
	11:               {"temporarily unavailable", true},
	CodeMalformed:    {"malformed request", true},
	13:               {"crash", false},
	14:               {"abort", true},
	CodeNoKey:        {"key does not exist", true},
	21:               {"key already exists", true},
	CodePrecondition: {"precondition failed", true},
	30:               {"transaction conflict", true},
}

// Error is an error that a node sent in place of a response.
type Error struct {
	Code int    `json:"code"`
	Text string `json:"text"`
}

func (e *Error) Error() string {
	name := "a code of the program's own"
	if code, ok := codes[e.Code]; ok {
		name = code.name
	}
	return fmt.Sprintf("error %d (%s): %s", e.Code, name, e.Text)
}

// Definite reports whether this error guarantees that the operation has no effect, now or later.
func (e *Error) Definite() bool { return codes[e.Code].definite }

// body returns the error as the body of a message.
func (e *Error) body() map[string]any {
	return map[string]any{"type": typeError, "code": e.Code, "text": e.Text}
}
