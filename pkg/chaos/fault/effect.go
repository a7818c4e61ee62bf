package fault

import "time"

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
		e.delay(d)
	case Reorder, Hold:
		e.hold(d)
	case Duplicate:
		e.duplicate(d)
	}
	return false
}
