package link

import (
	"time"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/wire"
)

// message is a frame on its way through the faults.
type message struct {
	frame    wire.Frame
	owned    bool // the frame's bytes belong to the message and not to the scanner
	received time.Time
	call     // a response has the call of its request
	fault.Effect
	delayed bool       // a fault delays it, or has delayed it
	after   []sighting // trigger matches that are counted once the message has been written
}

// messageOverhead is the approximate memory that a waiting message needs besides its bytes.
const messageOverhead = 256

// cost returns how many bytes m counts towards the buffer limits while it waits.
func (m *message) cost() int { return len(m.frame.Raw) + messageOverhead }

// own copies the frame out of the scanner's buffer, so that m stays valid after the next read.
func (m *message) own() {
	if !m.owned {
		m.frame.Raw, m.owned = append([]byte(nil), m.frame.Raw...), true
	}
	m.frame.Body, m.frame.Err = nil, nil
}
