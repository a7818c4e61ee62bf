package testcmd

import (
	"whitewater/internal/evidence/steady"
	"whitewater/internal/network/request"
)

// Reader tells what requests mean for the steady state. Its zero value is ready for use by one goroutine at a time.
type Reader struct{ purposes purposes }

// Read returns false for a request that shows neither work nor a failure to work.
func (reader *Reader) Read(r request.Record) (steady.Request, bool) {
	p := reader.purposes.of(r.Kind)
	one := steady.Request{From: r.From, To: r.To, Name: r.Name, Writes: p.mayWrite, Removes: p.removes, Ended: r.Ended}
	if r.Outcome == request.OK && r.Status == "" { // by far the most frequent
		return one, !p.prepares
	}
	switch got := answerTo(r, p, false); {
	case got == preamble, r.Outcome == request.Open, denied.MatchString(r.Status):
		return one, false
	case got == refused:
		one.Answer = steady.Refused
	case got == unclear && r.Replied == 0 && r.IsTurn() && r.Outcome == request.Closed:
		return one, false
	case missing.MatchString(r.Status), r.Status == "204" && !p.mayWrite, r.Outcome == request.Error:
		one.Answer = steady.Empty
	}
	return one, true
}
