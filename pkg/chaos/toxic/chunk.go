package toxic

import "time"

// Chunk holds bytes on their way through a Chain, or marks the end of the stream or the connection.
type Chunk struct {
	Data     []byte
	Received time.Time
	End      End
	With     any // an opaque value that travels with the chunk; if the chunk is split, only the last slice keeps it

	// Only if chunks are frames or slices of frames (Site.Framed).
	Frame  uint64 // the number of the frame
	Begins bool   // the frame begins here
	Call   uint32 // the caller's id for a request (see Chain.TakeLost); only the first slice keeps it; 0: none
	lost   bool   // a stage has dropped the data; only Call is left
}

// End says what ends after the data of a Chunk, and how.
type End int

const (
	EndNone   End = iota
	EndStream     // this direction ends
	EndLast       // the connection is closed after the earlier chunks are sent
	EndClose      // the connection is closed without waiting for earlier chunks
	EndReset      // the connection is reset without waiting for earlier chunks
)

// shift removes the first item. It keeps the memory of the slice if that becomes empty.
func shift[T any](items []T) (first T, rest []T) {
	first, items[0] = items[0], first
	if len(items) == 1 {
		return first, items[:0]
	}
	return first, items[1:]
}

// queue is a first-in, first-out queue of chunks that counts their bytes. Stages embed it.
type queue struct {
	chunks []Chunk
	bytes  int
}

func (q *queue) put(c Chunk) {
	q.chunks = append(q.chunks, c)
	q.bytes += len(c.Data)
}

func (q *queue) take() (c Chunk) {
	c, q.chunks = shift(q.chunks)
	q.bytes -= len(c.Data)
	return c
}

// cut removes and returns the first chunk. If len(Data) > most, it takes only Data[:most] and leaves the rest queued.
func (q *queue) cut(most int) Chunk {
	head := &q.chunks[0]
	if most >= len(head.Data) {
		return q.take()
	}
	slice := *head
	slice.Data, slice.With = head.Data[:most:most], nil
	head.Data, head.Begins, head.Call = head.Data[most:], false, 0
	q.bytes -= most
	return slice
}

// push is the default for stage.push: it queues the chunk.
func (q *queue) push(_ time.Time, c Chunk) { q.put(c) }

// pop is the default for stage.pop: it returns the first chunk without delay.
func (q *queue) pop(time.Time) (c Chunk, ok bool, due time.Time) {
	if len(q.chunks) == 0 {
		return Chunk{}, false, time.Time{}
	}
	return q.take(), true, time.Time{}
}

func (q *queue) drain() []Chunk {
	all := q.chunks
	*q = queue{}
	return all
}

func (q *queue) held() int  { return q.bytes }
func (q *queue) count() int { return len(q.chunks) }
