package fault

import (
	"time"

	"whitewater/pkg/wire"
)

// Effect is what the faults of a link do to one message.
type Effect struct {
	Waits  []Wait // the message goes through these waits in order before it is forwarded
	Copies []Wait // one entry for each copy of a duplicated request, with the delay of that copy
	Lost   string // the type of the fault that drops the message, Drop or Error; "": the message is forwarded
	By     string // the name of that fault
}

// Wait is one of the waits that faults impose on a message or a copy.
type Wait struct {
	Fault *Active
	Delay time.Duration // how long the message (Delay) or the copy (Duplicate) waits
	Order float64       // sort key: a Reorder fault sends the collected messages in ascending Order
}

// Add adds a decision to e, and reports whether it drops the message. Add ignores Corrupt faults: see Corrupted.
func (e *Effect) Add(d *Decision) (lost bool) {
	switch d.Fault.Type {
	case Drop, Error:
		e.Lost, e.By = d.Fault.Type, d.Fault.Name
		return true
	case Delay:
		e.Waits = append(e.Waits, Wait{Fault: d.Fault, Delay: d.Delay})
	case Reorder, Hold:
		e.Waits = append(e.Waits, Wait{Fault: d.Fault, Order: d.Draw})
	case Duplicate:
		for _, lag := range d.Lags {
			e.Copies = append(e.Copies, Wait{Fault: d.Fault, Delay: lag})
		}
	}
	return false
}

// canCorrupt reports whether the body has the field, and something in it to change.
func (f *Active) canCorrupt(body []byte) bool {
	value, ok := wire.Field(body, f.Field)
	return ok && (f.value != nil || wire.FlippableBits(value) > 0)
}

// Corrupted returns a copy of frame in which a Corrupt fault has changed its field. ok is false if nothing was changed.
func (d *Decision) Corrupted(frame wire.Frame) (_ wire.Frame, ok bool) {
	if d.Fault.Type != Corrupt {
		return frame, false
	}
	raw, ok := wire.AppendWithField(nil, frame, d.Fault.Field, func(dst, value []byte) []byte {
		if d.Fault.value != nil {
			return append(dst, d.Fault.value...)
		}
		return wire.AppendFlipped(dst, value, d.Draw)
	})
	if !ok {
		return frame, false
	}
	changed, err := wire.ParseFrame(raw)
	return changed, err == nil
}
