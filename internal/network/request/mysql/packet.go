package mysql

import (
	"bytes"
	"encoding/binary"

	"whitewater/internal/network/request"
)

// fullPacket is the size of a packet that another one continues.
const fullPacket = 1<<24 - 1

// packet is the beginning of a message.
type packet struct {
	head     []byte
	size     int // of its first part
	sequence byte
}

func readPacket(s *request.Stream, keep int) (packet, error) {
	first, err := readPart(s, keep)
	for part := first; err == nil && part.size == fullPacket; {
		part, err = readPart(s, 0)
	}
	return first, err
}

func readPart(s *request.Stream, keep int) (k packet, err error) {
	if k.head, err = s.Head(4, 4); err != nil {
		return k, err
	}
	k.size, k.sequence = int(k.number(0, 3)), k.head[3]
	k.head, err = s.Head(k.size, keep)
	return k, err
}

// number reads a little-endian number. Bytes beyond the end are 0.
func (k packet) number(at, size int) uint32 {
	var all [4]byte
	copy(all[:size], k.head[min(at, len(k.head)):])
	return binary.LittleEndian.Uint32(all[:])
}

func (k packet) kind() byte { return byte(k.number(0, 1)) }

// status returns the server's flags in a packet of the kinds ok and eof. They follow two numbers of variable length, except in an old eof.
func (k packet) status() uint32 {
	const oldEOF = 5
	if k.size == oldEOF {
		return k.number(3, 2)
	}
	at := 1
	for range 2 {
		at += 1 + map[uint32]int{0xfc: 2, 0xfd: 3, 0xfe: 8}[k.number(at, 1)]
	}
	return k.number(at, 2)
}

// strings returns a row of text with a space in place of each length, which could pass for a letter of the value before it.
func (k packet) strings() []byte {
	const null = 0xfb // a higher byte begins a value that fills the head
	text := bytes.Clone(k.head)
	for at := 0; at < len(text) && text[at] <= null; at += 1 + int(k.head[at]%null) {
		text[at] = ' '
	}
	return text
}
