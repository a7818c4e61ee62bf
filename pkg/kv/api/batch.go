package api

import (
	"encoding/binary"
	"errors"
	"fmt"

	"whitewater/internal/base/plural"
)

// BatchArgs are the arguments of the method Batch, which makes several independent writes in one call.
type BatchArgs struct {
	Writes []byte `codec:",omitempty"` // see AppendWrite; none: the call only asks for the limits
}

// BatchReply is the reply of Batch.
type BatchReply struct {
	Replies []byte `codec:",omitempty"` // see AppendReply; one for each write, in their order
	// MaxWrites and MaxBytes limit the field Writes at this node. They are set only in the reply to a call without writes.
	MaxWrites uint32 `codec:",omitempty"`
	MaxBytes  uint32 `codec:",omitempty"`
	// MaxKeyBytes and MaxValueBytes limit every call at this node. They are in the same reply. An older node leaves them out.
	MaxKeyBytes   uint32 `codec:",omitempty"`
	MaxValueBytes uint32 `codec:",omitempty"`
}

// WriteMethod is a method that a batch can hold. Its numbers are part of the protocol.
type WriteMethod uint8

// The methods that change one key.
const (
	Put WriteMethod = iota + 1
	CompareAndSet
	Append
	Delete
)

// Write is one call in a batch. Args.Stale and Args.Token are not sent.
type Write struct {
	Method WriteMethod
	Args
}

// WriteOverhead is the most that AppendWrite adds to the bytes of the key and the value.
const WriteOverhead = 1 + 5*binary.MaxVarintLen64

// ErrBadBatch means that a block of writes or replies cannot be read.
var ErrBadBatch = errors.New("malformed batch")

// AppendWrite appends a write to a block: the method, Revision, Session, Sequence, Key and Value. Numbers are unsigned varints, and bytes
// follow their length.
func AppendWrite(block []byte, method WriteMethod, args *Args) []byte {
	block = appendNumbers(block, uint64(method), args.Revision, args.Session, args.Sequence)
	return appendBytes(appendBytes(block, args.Key), args.Value)
}

// ParseWrites returns the writes of a block, if it has at most that many. Their keys and values alias the block.
func ParseWrites(block []byte, most int) ([]Write, error) {
	const usualBytes = 64
	writes := make([]Write, 0, min(most, 1+len(block)/usualBytes))
	for r := (blockReader{rest: block}); len(r.rest) > 0; {
		if len(writes) == most {
			return nil, fmt.Errorf("%w: it has more writes than the limit of %d", ErrBadBatch, most)
		}
		method := r.number()
		args := Args{Revision: r.number(), Session: r.number(), Sequence: r.number(), Key: r.bytes(), Value: r.bytes()}
		if r.short {
			return nil, fmt.Errorf("%w: write %d is incomplete, or has a number of more than 64 bits", ErrBadBatch, len(writes)+1)
		}
		if method < uint64(Put) || method > uint64(Delete) {
			return nil, fmt.Errorf("%w: write %d has the method %d, not one from %d to %d", ErrBadBatch, len(writes)+1, method, Put, Delete)
		}
		writes = append(writes, Write{WriteMethod(method), args})
	}
	return writes, nil
}

// The bits of a reply's flags.
const (
	replayed = 1 << iota
	unknown
)

// AppendReply appends the reply to a write to a block: flags (1: Replayed, 2: Unknown), Revision, Index, Term, Error, Message and Leader.
func AppendReply(block []byte, reply *Reply) []byte {
	var flags uint64
	if reply.Replayed {
		flags |= replayed
	}
	if reply.Unknown {
		flags |= unknown
	}
	block = appendNumbers(block, flags, reply.Revision, reply.Index, reply.Term)
	return appendBytes(appendBytes(appendBytes(block, reply.Error), reply.Message), reply.Leader)
}

// ParseReplies returns the replies of a block, which must have exactly count.
func ParseReplies(block []byte, count int) ([]Reply, error) {
	r, replies := blockReader{rest: block}, make([]Reply, count)
	for i := range replies {
		flags := r.number()
		replies[i] = Reply{
			Replayed: flags&replayed != 0, Unknown: flags&unknown != 0, Revision: r.number(), Index: r.number(), Term: r.number(),
			Error: string(r.bytes()), Message: string(r.bytes()), Leader: string(r.bytes()),
		}
	}
	if r.short || len(r.rest) > 0 {
		return nil, fmt.Errorf("%w: it does not have %s", ErrBadBatch, plural.Count(count, "reply"))
	}
	return replies, nil
}

func appendNumbers(block []byte, numbers ...uint64) []byte {
	for _, n := range numbers {
		block = binary.AppendUvarint(block, n)
	}
	return block
}

func appendBytes[T string | []byte](block []byte, b T) []byte {
	return append(binary.AppendUvarint(block, uint64(len(b))), b...)
}

// blockReader reads the parts of a block. Once a part was incomplete, it returns zero values.
type blockReader struct {
	rest  []byte
	short bool
}

func (r *blockReader) number() uint64 {
	n, size := binary.Uvarint(r.rest)
	if size <= 0 {
		r.rest, r.short = nil, true
		return 0
	}
	r.rest = r.rest[size:]
	return n
}

func (r *blockReader) bytes() []byte {
	n := r.number()
	if n > uint64(len(r.rest)) {
		r.rest, r.short = nil, true
		return nil
	}
	b := r.rest[:n:n]
	r.rest = r.rest[n:]
	return b
}
