package postgres

import (
	"bytes"
	"encoding/binary"
	"strings"
)

// batch is the messages that a caller has sent since the server had answered everything.
type batch struct {
	segment int      // that brought the first byte
	kinds   []byte   // of the first maxBatch messages
	bodies  [][]byte // of the first messages, as long as these are short
	last    byte     // the kind of the last message
}

const maxBatch = 1 << 12

func (b *batch) add(kind byte, body []byte) {
	const mostBodies, longestBody = 8, 256 // enough for a BEGIN
	if kind == 'p' {                       // a part of the login
		return
	}
	if len(b.bodies) == len(b.kinds) && len(b.bodies) < mostBodies && len(body) <= longestBody {
		b.bodies = append(b.bodies, body)
	}
	if len(b.kinds) < maxBatch {
		b.kinds = append(b.kinds, kind)
	}
	b.last = kind
}

// isClosed reports whether the server answers all of it without a further message.
func (b *batch) isClosed() bool { return b.last == 0 || strings.IndexByte("QSFcf", b.last) >= 0 }

// replay returns the first messages, which run a BEGIN, and the server's answer to them. It reports whether they were kept.
func (b *batch) replay(count int) (messages, answer string, isKept bool) {
	if count > len(b.bodies) {
		return "", "", false
	}
	for i, body := range b.bodies[:count] {
		messages += message(b.kinds[i], string(body))
		answer += answerToBegin(b.kinds[i], body)
	}
	return messages, answer, true
}

func answerToBegin(kind byte, body []byte) string {
	done := message('C', "BEGIN\x00")
	switch kind {
	case 'P':
		return message('1', "")
	case 'B':
		return message('2', "")
	case 'D':
		if bytes.HasPrefix(body, []byte("S")) {
			return message('t', "\x00\x00") + message('n', "")
		}
		return message('n', "")
	case 'E':
		return done
	case 'Q':
		return done + message('Z', inTransaction)
	}
	return message('Z', inTransaction)
}

func message(kind byte, body string) string {
	return string(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(body)+4))) + body
}
