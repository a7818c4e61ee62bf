package jepsen

import (
	"iter"
	"strings"

	"whitewater/pkg/harness/load"
)

const maxText = 240 // bytes of an operation that are kept for the report

// operation is an invocation with its completion. It is small and has no pointers, because a history has millions.
type operation struct {
	call, ret int64   // places in the order of the history
	from, to  float64 // as the file has them; see [clock.at]
	text      textRef // :f and :value
	line      int32   // of the completion, or else of the invocation
	process   int32
	ended     ending
}

// ending is the type of a completion.
type ending uint8

const (
	endedInfo ending = iota
	endedOK
	endedFail
)

func (op *operation) outcome() load.Outcome {
	return [...]load.Outcome{load.Unknown, load.OK, load.Failed}[op.ended]
}

// end returns the last place at which the operation can take effect.
func (op *operation) end() int64 {
	if op.ended == endedInfo {
		return load.Forever
	}
	return op.ret
}

const chunkLength = 1 << 12

// column is a list that grows without being copied.
type column[T any] struct {
	chunks [][]T
	length int
}

func (c *column[T]) add(item T) {
	if c.length%chunkLength == 0 {
		c.chunks = append(c.chunks, make([]T, chunkLength))
	}
	*c.at(c.length) = item
	c.length++
}

func (c *column[T]) at(i int) *T { return &c.chunks[i/chunkLength][i%chunkLength] }

func (c *column[T]) all() iter.Seq2[int, *T] {
	return func(yield func(int, *T) bool) {
		for i := range c.length {
			if !yield(i, c.at(i)) {
				return
			}
		}
	}
}

// texts stores short texts side by side.
type texts struct{ pages [][]byte }

type textRef struct {
	page       int32
	at, length uint16
}

// add stores a text, and cuts it short if it is longer than maxText.
func (t *texts) add(text []byte) textRef {
	const pageSize = 1 << 15
	more := ""
	if len(text) > maxText {
		text, more = text[:maxText], "…"
	}
	if len(t.pages) == 0 || len(t.pages[len(t.pages)-1])+len(text)+len(more) > pageSize {
		t.pages = append(t.pages, make([]byte, 0, pageSize))
	}
	page := &t.pages[len(t.pages)-1]
	ref := textRef{int32(len(t.pages) - 1), uint16(len(*page)), uint16(len(text) + len(more))}
	*page = append(append(*page, text...), more...)
	return ref
}

func (t *texts) bytes(ref textRef) []byte { return t.pages[ref.page][ref.at:][:ref.length] }

func (t *texts) get(ref textRef) string { return strings.ToValidUTF8(string(t.bytes(ref)), "") }
