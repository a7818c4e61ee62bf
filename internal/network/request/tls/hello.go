package tls

import (
	"crypto/tls"
	"encoding/binary"
)

// The types of extensions.
const (
	supportedVersions = 43
	resumptionModes   = 45 // a client that wants session tickets sends it
)

// Find returns where a client's hello begins in a segment, or -1. It may follow a short message of another protocol that asks for TLS.
func Find(segment []byte) int {
	const clientHello, longestPrelude, known = 1, 64, 11
	for at := 0; at <= longestPrelude && at+known <= len(segment); at++ {
		b := segment[at:]
		if b[0] != handshakeRecord || b[1] != 3 || b[headSize] != clientHello || b[9] != 3 {
			continue
		}
		recordSize := int(binary.BigEndian.Uint16(b[3:]))
		helloSize := int(binary.BigEndian.Uint32(b[headSize:]) & 0xffffff)
		if recordSize == helloSize+4 {
			return at
		}
	}
	return -1
}

// fields is the rest of a hello. A field that lies beyond its end is zero.
type fields []byte

func (f *fields) take(size int) fields {
	size = min(size, len(*f))
	taken := (*f)[:size]
	*f = (*f)[size:]
	return taken
}

func (f *fields) number(size int) (n int) {
	for _, b := range f.take(size) {
		n = n<<8 | int(b)
	}
	return n
}

// vector reads a field that begins with its length, in so many bytes.
func (f *fields) vector(size int) fields { return f.take(f.number(size)) }

// skipToSuites skips what both hellos begin with.
func (f *fields) skipToSuites() {
	const typeAndLength, version, random = 4, 2, 32
	f.take(typeAndLength + version + random)
	f.vector(1) // the session
}

// hasExtension reads the extensions.
func (f *fields) hasExtension(kind int) bool {
	for all := f.vector(2); len(all) > 0; all.vector(2) {
		if all.number(2) == kind {
			return true
		}
	}
	return false
}

// asksForTickets reads a client's hello.
func asksForTickets(hello fields) bool {
	hello.skipToSuites()
	hello.vector(2)
	hello.vector(1) // compressions
	return hello.hasExtension(resumptionModes)
}

// sizes is what the cipher suite of TLS 1.3 tells about the lengths of records. It is zero for earlier versions.
type sizes struct {
	overhead int // the true type of a record, and its tag
	finished int // of a record with just the message Finished
}

// sizesOf reads a server's hello.
func sizesOf(hello fields) sizes {
	const withShortTag = 0x1305 // TLS_AES_128_CCM_8_SHA256
	hello.skipToSuites()
	suite := hello.number(2)
	hello.take(1) // the compression
	if !hello.hasExtension(supportedVersions) {
		return sizes{}
	}
	tag, hash := 16, 32
	switch suite {
	case int(tls.TLS_AES_256_GCM_SHA384):
		hash = 48
	case withShortTag:
		tag = 8
	}
	return sizes{overhead: 1 + tag, finished: 4 + hash + 1 + tag}
}

// isAlert reports whether a record is as long as an alert, such as close_notify. Two bytes of data look the same.
func (s sizes) isAlert(length int) bool { return length == s.overhead+2 }

// isFinished reports whether a record is as long as Finished, with a little padding or behind an empty list of certificates.
func (s sizes) isFinished(length int) bool { return length >= s.finished && length <= s.finished+16 }
