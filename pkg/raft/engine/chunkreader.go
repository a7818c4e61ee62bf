package engine

import (
	"errors"
	"fmt"
	"io"
	"sync"

	"whitewater/pkg/raft/protocol"
)

// ChunkReader fills the InstallSnapshot requests to one peer with data. It keeps the snapshot open between two chunks, so
// that the transfer can finish even if a newer snapshot replaces this one. Its methods may be called from any goroutine.
type ChunkReader struct {
	snapshots  Snapshots
	chunkBytes int

	mu     sync.Mutex // guards what follows; held while a chunk is read
	meta   protocol.SnapshotMeta
	reader SnapshotReader // reads the snapshot that meta describes; nil: none is open
	closed bool
}

// NewChunkReader returns a reader for one peer.
func (e *Engine) NewChunkReader() *ChunkReader {
	return &ChunkReader{snapshots: e.parts.Snapshots, chunkBytes: e.options.SnapshotChunkBytes}
}

// Size returns how many bytes Fill will add to a request.
func (r *ChunkReader) Size(request protocol.InstallSnapshotRequest) int {
	return int(min(int64(r.chunkBytes), request.Size-request.Offset))
}

// Fill adds the chunk at the request's offset.
func (r *ChunkReader) Fill(request protocol.InstallSnapshotRequest) (protocol.InstallSnapshotRequest, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return request, errors.New("the peer is not a member any more")
	}
	if meta := request.Meta(); r.reader == nil || r.meta != meta {
		r.releaseLocked()
		reader, err := r.snapshots.OpenSnapshot(meta)
		if err != nil {
			return request, fmt.Errorf("open the snapshot at %v: %w", meta.Position, err)
		}
		r.reader, r.meta = reader, meta
	}
	request.Data = make([]byte, r.Size(request))
	request.Done = request.Offset+int64(len(request.Data)) == request.Size
	if _, err := r.reader.ReadAt(request.Data, request.Offset); err != nil && !errors.Is(err, io.EOF) {
		return request, fmt.Errorf("read the snapshot at %v: %w", r.meta.Position, err)
	}
	return request, nil
}

// Release closes the snapshot that is open, if any. The next Fill opens one again.
func (r *ChunkReader) Release() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.releaseLocked()
}

// Close releases the snapshot and makes every later Fill fail.
func (r *ChunkReader) Close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed = true
	r.releaseLocked()
}

func (r *ChunkReader) releaseLocked() {
	if r.reader != nil {
		_ = r.reader.Close() // it was only read from
		r.reader = nil
	}
}
