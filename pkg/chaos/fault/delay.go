package fault

import "time"

// delay makes the message wait for d.Delay.
func (e *Effect) delay(d *Decision) {
	e.Waits = append(e.Waits, Wait{Fault: d.Fault, Delay: d.Delay})
}

func (d *Decision) drawDelay(suffix string) time.Duration {
	v := 0.0
	if d.Fault.Distribution == Nested {
		v = d.draw("range" + suffix)
	}
	return d.Fault.Fault.drawDelay(d.draw("jitter"+suffix), v)
}
