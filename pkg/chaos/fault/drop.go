package fault

// drop drops the message: package link forwards no message whose Effect has Lost set. After a Drop fault, the caller waits until its
// timeout. After an Error fault, it gets an error response at once.
func (e *Effect) drop(d *Decision) {
	e.Lost, e.By = d.Fault.Type, d.Fault.Name
}
