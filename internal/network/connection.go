package network

// HoldConnection is a change that stops one direction of one TCP connection: the first that sends data on any of the ways. It needs
// [Packets]. A heal with its name ends it.
type HoldConnection struct {
	Name string
	Ways []Way
}

// Way is one direction of the connections of a link.
type Way struct {
	Link   string // its name
	Stream string // upstream or downstream
}

// Validate implements chaos.Change.
func (HoldConnection) Validate() error { return nil }
