package testcmd

import (
	"regexp"
	"time"

	"whitewater/internal/evidence/steady"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
)

// Reader tells what requests mean. Its zero value is ready for use by one goroutine at a time.
type Reader struct{ purposes purposes }

// asksVersion matches what SQL libraries send on each new connection. It comes as their pools grow, which can look like a poll.
var asksVersion = regexp.MustCompile(`(?i)^SELECT (pg_catalog\.|@@)?version$`)

// Purpose is [protocols.Purpose], and quicker for a name that it knows.
func (reader *Reader) Purpose(k request.Kind) request.Purpose { return reader.purposes.of(k) }

// Read tells what a request means for the steady state. It returns false for a request that shows neither work nor a failure to work.
func (reader *Reader) Read(r request.Record) (steady.Request, bool) {
	p := reader.purposes.of(r.Kind)
	p.Prepares = p.Prepares || (r.From != network.Clients && asksVersion.MatchString(r.Name))
	one := steady.Request{From: r.From, To: r.To, Name: r.Name, StandsFor: p.StandsFor, Opaque: r.IsTurn(), Writes: p.MayWrite, Removes: p.Removes, Ended: r.Ended}
	if !r.Lone { // nobody waits for that, and a kernel may delay its acknowledgement
		one.Took = time.Duration(r.Ended - r.Sent)
	}
	if r.Outcome == request.OK && r.Status == "" { // by far the most frequent
		return one, !p.Prepares
	}
	switch got := answerTo(r, p, false); {
	case got == preamble, got == lost, r.Outcome == request.Open, protocols.Meaning(r) == request.Denied:
		return one, false
	case got == refused:
		one.Answer = steady.Refused
	case got == unclear && r.Replied == 0 && r.IsTurn() && r.Outcome == request.Closed:
		return one, false
	case r.Outcome == request.Error:
		one.Answer = steady.Error
	case r.Status == request.Empty, protocols.Meaning(r) == request.NoContent && !p.MayWrite:
		one.Answer = steady.Empty
	}
	return one, true
}
