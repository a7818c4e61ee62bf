package request

import "net/http"

// Effect is what a request does to the data. Values are combined with |.
type Effect uint8

// The effects.
const (
	EndsTransaction Effect = 1 << iota // no transaction is open after the reply
	MayOverwrite                       // it is an INSERT that may have added no row, although its status is not Empty
	InTransaction                      // the reply says that a transaction is open
	ChangesNothing                     // the request itself is known to have changed nothing
	CommitsEarlier                     // it commits the earlier writes of its transaction, even if it begins another
	UndoesEarlier                      // it rolls them back
	CommitsOwn                         // it commits a write of its own, even if it begins another transaction
)

func (e Effect) has(anyOf Effect) bool { return e&anyOf != 0 }

// Exchange is a client's request of HTTP/1 with its reply. It may hold a login, so it must never be stored.
type Exchange struct {
	Method, Host string
	Target       string // the path and the query
	Header       http.Header
	Body, Reply  []byte // up to MaxScanned bytes of each
	Location     string // that header of the reply
}

// Has implements [Pending].
func (c *Content) Has(effect Effect) { c.effects |= effect }

// Keeps implements [Pending].
func (c *Content) Keeps(head *http.Request) {
	c.exchange = &Exchange{Method: head.Method, Host: head.Host, Target: head.URL.RequestURI(), Header: head.Header}
}

// Creates implements [Pending].
func (c *Content) Creates(location string) {
	if c.exchange != nil {
		c.exchange.Location = location
	}
}

// Values is what is known of a request while it is in memory. None of it may be stored.
type Values struct {
	Asked    []Token // the identifiers in the request, even if it may hold a credential
	Sum      uint64  // equal for equal requests
	Shape    uint64  // equal for requests that differ only in words with digits, such as times and generated keys
	Effects  Effect
	Exchange *Exchange // nil unless a client has sent it with HTTP/1
}

// ValuesOf returns the zero value for a record that was read from a file.
func ValuesOf(r *Record) Values {
	c := &r.Content
	return Values{Asked: c.asked.tokens, Sum: c.sum, Shape: c.asked.shape, Effects: c.effects, Exchange: c.exchange}
}
