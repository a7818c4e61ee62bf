package tls

// tickets finds the session tickets of TLS 1.3. A server sends them as soon as it has the client's Finished, so before any reply, and
// they are encrypted like data. Several tickets are about equally long.
type tickets struct {
	areAsked bool // by the client's hello
	areOver  bool // they came with the handshake, or data has come
	count    int
	length   int // of the last
}

// cipherBlock is the step in which the length of a ticket grows, if its server encrypts it with a block cipher.
const cipherBlock = 16

// classify takes the next record of the server after the handshake. "content" is its length without the overhead of encryption.
func (t *tickets) classify(content int) class {
	if t.areOver || !t.mayBeNext(content) {
		t.areOver = true
		return data
	}
	t.count++
	t.length = content
	if t.count == 2 { // one alone may be a reply, and so may a third
		return ticket
	}
	return ticketOrData
}

func (t *tickets) mayBeNext(content int) bool {
	const shortest, longest, most = 33, 8 << 10, 4
	switch {
	case t.count == 0 && !t.areAsked:
		// Only OpenSSL is known to send tickets unasked. Each is whole blocks, with 25 bytes around them, or 33 if it allows early data.
		return content >= 25+2*cipherBlock && content <= longest && content%8 == 1
	case t.count == 0:
		return content >= shortest && content <= longest
	case t.count == 1:
		return content == t.length || content == t.length+cipherBlock || content == t.length-cipherBlock
	}
	return t.count < most && content == t.length
}
