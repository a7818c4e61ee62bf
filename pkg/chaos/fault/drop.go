package fault

// drop marks the message as lost, so that link/dropdelay.go does not forward it. After a Drop fault, the RPC client waits until its
// timeout. After an Error fault, it gets an error response at once.
func (e *Effect) drop(d *Decision) {
	e.Lost, e.By = d.Fault.Type, d.Fault.Name
}
