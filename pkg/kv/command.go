package kv

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math"

	"whitewater/internal/base/plural"
)

// commandVersion is the first byte of every encoded command.
const commandVersion = 1

// These are the largest keys and values that the snapshot format supports. Options.MaxKeyBytes and MaxValueBytes cannot exceed them.
const (
	MaxKeyBytes   = 1 << 20
	MaxValueBytes = 1 << 30
)

// maxOverhead is the maximum size of an encoded command without its key and value: three bytes and seven varints.
const maxOverhead = 3 + 7*binary.MaxVarintLen64

// Op is the operation of a command. Its numbers are part of the log format.
type Op uint8

const (
	// OpPut sets Key to Value.
	OpPut Op = iota + 1
	// OpAppend appends Value to the current value of Key.
	OpAppend
	// OpDelete removes Key.
	OpDelete
	// OpCreateSession creates a session. Its id is the index of the entry.
	OpCreateSession
	// OpDeleteSession deletes the session with the id Session.
	OpDeleteSession
)

// Condition is the condition under which a write takes effect. Its numbers are part of the log format.
type Condition uint8

const (
	// Always: there is no condition.
	Always Condition = iota
	// IfRevision: the key exists and has the revision Command.Revision.
	IfRevision
	// IfAbsent: the key does not exist.
	IfAbsent
)

// Command is one change of the state machine. Each command entry of the log holds one.
type Command struct {
	Op        Op
	Condition Condition
	Time      uint64 // log time chosen by the proposing leader (see logClock), in milliseconds since 1970
	Session   uint64 // 0: no session
	Sequence  uint64 // number of the write in its session, from 1; 0 without a session
	Revision  uint64 // for IfRevision
	Limit     uint64 // OpAppend: maximum bytes of the new value; OpCreateSession: maximum number of sessions
	TTL       uint64 // OpCreateSession: milliseconds without a write after which the session expires
	Key       []byte
	Value     []byte
}

// MaxCommandBytes returns the maximum size of an encoded command for keys and values of these sizes.
func MaxCommandBytes(maxKeyBytes, maxValueBytes int) int {
	return maxOverhead + maxKeyBytes + maxValueBytes
}

// Encode returns the encoded command:
//
//	+---------+----+-----------+------+---------+----------+----------+-------+-----+---------+-----+-------+
//	| version | op | condition | time | session | sequence | revision | limit | ttl | key len | key | value |
//	|  1 byte |  1 |         1 |              seven unsigned varints (encoding/binary)       |     | rest  |
//	+---------+----+-----------+------+---------+----------+----------+-------+-----+---------+-----+-------+
func (c Command) Encode() []byte {
	b := make([]byte, 0, maxOverhead+len(c.Key)+len(c.Value))
	b = append(b, commandVersion, byte(c.Op), byte(c.Condition))
	for _, v := range []uint64{c.Time, c.Session, c.Sequence, c.Revision, c.Limit, c.TTL, uint64(len(c.Key))} {
		b = binary.AppendUvarint(b, v)
	}
	b = append(b, c.Key...)
	return append(b, c.Value...)
}

// decodeCommand decodes a command that Encode encoded. Key and Value share memory with data.
func decodeCommand(data []byte) (Command, error) {
	if len(data) < 3 {
		return Command{}, fmt.Errorf("%w: it has only %s", ErrBadCommand, plural.Count(len(data), "byte"))
	}
	if err := (Versions{}).CheckCommand(data); err != nil {
		return Command{}, fmt.Errorf("%w: %w", ErrBadCommand, err)
	}
	c := Command{Op: Op(data[1]), Condition: Condition(data[2])}
	rest := data[3:]
	var keyLen uint64
	for _, field := range []*uint64{&c.Time, &c.Session, &c.Sequence, &c.Revision, &c.Limit, &c.TTL, &keyLen} {
		v, n := binary.Uvarint(rest)
		if n <= 0 {
			return Command{}, fmt.Errorf("%w: the number at byte %d is incomplete or too long", ErrBadCommand, len(data)-len(rest))
		}
		*field, rest = v, rest[n:]
	}
	if keyLen > uint64(len(rest)) {
		return Command{}, fmt.Errorf("%w: the key has %s, but only %d follow", ErrBadCommand, plural.Count(keyLen, "byte"), len(rest))
	}
	c.Key, c.Value = rest[:keyLen:keyLen], rest[keyLen:]
	return c, c.check()
}

// check rejects a command whose fields do not fit its operation.
func (c Command) check() error {
	bad := func(problem string) error { return fmt.Errorf("%w: op %d %s", ErrBadCommand, c.Op, problem) }
	switch c.Op {
	case OpPut, OpAppend, OpDelete:
		if len(c.Key) == 0 {
			return bad("needs a key")
		}
		if (c.Session == 0) != (c.Sequence == 0) {
			return bad("needs both Session and Sequence, or neither")
		}
		if c.Op == OpDelete && len(c.Value) > 0 {
			return bad("must not have a value")
		}
	case OpCreateSession, OpDeleteSession:
		if len(c.Key)+len(c.Value) > 0 || c.Condition != Always {
			return bad("must not have a key, a value or a condition")
		}
		if (c.Op == OpCreateSession) != (c.Session == 0) {
			return bad(fmt.Sprintf("must not have session %d", c.Session))
		}
	default:
		return bad("is unknown")
	}
	if c.Condition > IfAbsent {
		return bad(fmt.Sprintf("has unknown condition %d", c.Condition))
	}
	if c.Time > math.MaxInt64 || c.TTL > math.MaxInt64 {
		return bad("has a time or TTL out of range")
	}
	return nil
}

// digest returns the SHA-256 of the client's request: operation, condition, key and value.
func (c Command) digest() [sha256.Size]byte {
	head := []byte{byte(c.Op), byte(c.Condition)}
	head = binary.AppendUvarint(head, c.Revision)
	head = binary.AppendUvarint(head, uint64(len(c.Key)))
	h := sha256.New()
	h.Write(head)
	h.Write(c.Key)
	h.Write(c.Value)
	return [sha256.Size]byte(h.Sum(nil))
}
