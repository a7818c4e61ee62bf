package fault

import (
	"time"

	"whitewater/pkg/chaos/random"
	"whitewater/pkg/chaos/stream"
	"whitewater/pkg/wire"
)

// Decision is what one fault does to one message that it selects.
type Decision struct {
	Ordinal
	Method string
	Body   []byte // the undecoded body of the message; valid until the next frame is read
	Outcome
}

// Outcome is the result of a decision. A replay sets it without deciding again.
type Outcome struct {
	Applied bool            `json:"hit"`
	Delay   time.Duration   `json:"delay,omitempty"` // how long a Delay fault delays the message
	Lags    []time.Duration `json:"lags,omitempty"`  // how long after the request a Duplicate fault sends each copy
	Draw    float64         `json:"draw,omitempty"`  // random, in [0, 1): Reorder sorts by it, and Corrupt picks a bit with it
}

// Decide decides whether and how f affects a message. The random numbers come from random.Draw and depend on o.N.
//
// If a request arrived before f was added, its response has no number (o.N is 0). Decide cannot make an independent random choice for such
// a response, so f affects it only if Probability is 1.
func (f *Active) Decide(o Ordinal, method string, body []byte) Decision {
	d := Decision{Ordinal: o, Method: method, Body: body}
	d.Applied = (f.Nth == 0 || f.Nth == d.Order) &&
		(*f.Probability >= 1 || d.N > 0 && d.draw("fate") < *f.Probability) &&
		(f.Type != Corrupt || f.canCorrupt(d.Body))
	if !d.Applied {
		return d
	}
	switch f.Type {
	case Delay:
		d.Delay = d.drawDelay("")
	case Duplicate:
		for i := range f.Copies {
			d.Lags = append(d.Lags, d.drawDelay(suffix(i)))
		}
	case Reorder:
		d.Draw = d.draw("order")
	case Corrupt:
		d.Draw = d.draw("bit")
	}
	return d
}

// draw returns the random number in [0, 1) for this message and purpose. The same seed always gives the same number.
func (d *Decision) draw(purpose string) float64 {
	f, dir := d.Fault, stream.Upstream
	if f.filter.Kind == wire.Response {
		dir = stream.Downstream
	}
	return random.Draw(f.Seed, random.Key{Purpose: purpose, Fault: f.Name, Link: f.Link, Dir: dir, Method: d.Method, N: d.N})
}

// Settle adds the decision to the fault's counters. It sets Applied to false if the fault has already affected Count messages. If "imposed"
// is true, the outcome comes from a replay, and Count is ignored.
func (d *Decision) Settle(imposed bool) {
	f := d.Fault
	f.mu.Lock()
	defer f.mu.Unlock()
	f.matched++
	f.nthPassed = f.nthPassed || f.Nth > 0 && d.Order == f.Nth
	d.Applied = d.Applied && (imposed || f.Count == 0 || f.applied < f.Count)
	if d.Applied {
		f.applied++
	}
}
