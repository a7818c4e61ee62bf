package tls

import "encoding/binary"

// The types of records.
const (
	cipherRecord    = 20 // ChangeCipherSpec
	alertRecord     = 21
	handshakeRecord = 22
	dataRecord      = 23 // in TLS 1.3, all that is encrypted
)

const (
	headSize  = 5
	maxRecord = 1<<14 + 2048
)

// class is what a record holds.
type class int

const (
	nothing   class = iota // that concerns requests
	handshake              // a client waits for the server's part
	finish                 // the client's end of a handshake, which has no answer
	data
	ticket
	ticketOrData
	alertOrData
)

// Contents is what one segment holds.
type Contents struct {
	Handshake int  // bytes of a step of the handshake that the server answers, or of that answer
	Finishes  bool // the client ends the handshake, and expects no answer to that
	Data      int  // bytes of the application, with the overhead of their records

	MayBeTicket bool // a record is a session ticket, or else data
	HasTicket   bool // the last such record has turned out to be a ticket
	MayClose    bool // a record is close_notify, another alert, or else two bytes of data
}

// Follower follows one connection from the client's hello on. Its zero value is ready for use.
type Follower struct {
	client, server side
	sizes          sizes
	tickets        tickets
	isEstablished  bool // the client has sent its Finished of TLS 1.3
}

// side is one direction.
type side struct {
	head  []byte // of the next record, as far as it has come
	left  int    // bytes of the present record
	class class  // of that record

	hello     []byte // the first record
	records   int
	encrypted int  // records of the handshake of TLS 1.3
	changed   bool // it has sent ChangeCipherSpec
	finished  bool // the server has sent its Finished of TLS 1.3
}

// Read takes the next segment of a side. It returns false if that is not TLS.
func (f *Follower) Read(segment []byte, byClient bool) (Contents, bool) {
	s := &f.server
	if byClient {
		s = &f.client
	}
	var c Contents
	for len(segment) > 0 {
		if s.left > 0 {
			size := min(s.left, len(segment))
			f.readBody(s, segment[:size])
			c.add(s.class, size)
			segment = segment[size:]
			continue
		}
		size := min(headSize-len(s.head), len(segment))
		s.head = append(s.head, segment[:size]...)
		segment = segment[size:]
		if len(s.head) < headSize {
			break
		}
		if !f.beginRecord(s) {
			return c, false
		}
		c.add(s.class, headSize)
	}
	// One record can hold the client's certificate and its Finished. A client writes all of these at once.
	if byClient && s.encrypted > 0 && s.left == 0 && len(s.head) == 0 {
		f.isEstablished = true
	}
	return c, true
}

func (c *Contents) add(what class, size int) {
	switch what {
	case handshake:
		c.Handshake += size
	case finish:
		c.Finishes = true
	case data:
		c.Data += size
	case ticket:
		c.HasTicket = true
		c.MayBeTicket = false
	case ticketOrData:
		c.MayBeTicket = true
	case alertOrData:
		c.MayClose = true
	case nothing:
	}
}

// beginRecord reads a whole head, and reports whether it is one.
func (f *Follower) beginRecord(s *side) bool {
	kind, version, length := s.head[0], s.head[1], int(binary.BigEndian.Uint16(s.head[3:]))
	if kind < cipherRecord || kind > dataRecord || version != 3 || length > maxRecord {
		return false
	}
	s.head = s.head[:0]
	s.left = length
	s.records++
	if s == &f.client {
		s.class = f.ofClient(kind, length)
	} else {
		s.class = f.ofServer(kind, length)
	}
	s.changed = s.changed || kind == cipherRecord
	return true
}

func (f *Follower) readBody(s *side, part []byte) {
	s.left -= len(part)
	if s.records > 1 {
		return
	}
	s.hello = append(s.hello, part...)
	if s.left > 0 {
		return
	}
	if s == &f.client {
		f.tickets.areAsked = asksForTickets(s.hello)
	} else {
		f.sizes = sizesOf(s.hello)
	}
	s.hello = nil
}

func (f *Follower) isVersion13() bool { return f.sizes != sizes{} }

func (f *Follower) ofClient(kind byte, length int) class {
	const longestFlight = 4 // the end of early data, a certificate, its proof, and Finished
	switch {
	case kind == alertRecord, kind == cipherRecord && f.isVersion13():
		return nothing
	case f.server.records == 0: // the hello, and early data
		return handshake
	case !f.isVersion13() && kind == dataRecord:
		return data
	case !f.isVersion13() && f.server.changed: // a session is resumed, so the server has finished first
		return finish
	case kind != dataRecord:
		return handshake
	case !f.isEstablished:
		f.client.encrypted++
		f.isEstablished = f.sizes.isFinished(length) || f.client.encrypted == longestFlight
		return finish
	case f.sizes.isAlert(length):
		return alertOrData
	}
	return data
}

func (f *Follower) ofServer(kind byte, length int) class {
	switch {
	case kind == alertRecord && f.server.changed:
		return nothing
	case kind != dataRecord:
		return handshake
	case !f.isVersion13():
		return data
	case f.client.encrypted == 0:
		return f.ofServersFlight(length)
	case f.sizes.isAlert(length):
		return alertOrData
	}
	return f.tickets.classify(length - f.sizes.overhead)
}

// ofServersFlight takes an encrypted record that comes before the client has finished. A server that needs no certificate of the client
// may put its ticket there, behind its own Finished.
func (f *Follower) ofServersFlight(length int) class {
	s := &f.server
	s.encrypted++
	if s.finished && f.tickets.areAsked && f.tickets.mayBeNext(length-f.sizes.overhead) {
		f.tickets.areOver = true
	}
	s.finished = s.encrypted > 1 && length == f.sizes.finished // the first record has the extensions, of any length
	return handshake
}
