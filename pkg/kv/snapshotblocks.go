package kv

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
)

// Version 1 of a snapshot has the same records as version 2, but cut into blocks:
//
//	length 4 | CRC-32C 4 | payload
//
// The CRC covers the block's offset in the snapshot (8 bytes), its length and its payload. Every block but the last is full.
const (
	blockVersion   = 1
	blockHeadBytes = 8
	blockBytes     = 64 << 10 // payload of a full block
)

// blockReader returns the records of a snapshot of version 1. It returns only bytes of blocks that it has verified.
type blockReader struct {
	r      io.Reader
	buffer []byte
	unread []byte // the rest of the current block's payload
	offset int64  // position of the next block
	last   bool   // the current block is not full
}

// newBlockReader reads the blocks that follow the magic and the version.
func newBlockReader(r io.Reader) *blockReader {
	return &blockReader{r: r, buffer: make([]byte, blockHeadBytes+blockBytes), offset: snapshotHeadBytes}
}

// Read implements io.Reader.
func (b *blockReader) Read(p []byte) (int, error) {
	if len(b.unread) == 0 {
		if err := b.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, b.unread)
	b.unread = b.unread[n:]
	return n, nil
}

// next reads and verifies a block. It returns io.EOF only between blocks.
func (b *blockReader) next() error {
	head := b.buffer[:blockHeadBytes]
	if _, err := io.ReadFull(b.r, head); err != nil {
		return err
	}
	length := binary.BigEndian.Uint32(head)
	switch {
	case b.last:
		return fmt.Errorf("more data follows the last block, at byte %d", b.offset)
	case length < 1 || length > blockBytes:
		return fmt.Errorf("the block at byte %d has length %d: it must be from 1 to %d", b.offset, length, blockBytes)
	}
	payload := b.buffer[blockHeadBytes:][:length]
	if _, err := io.ReadFull(b.r, payload); err != nil {
		return unexpectedEOF(err)
	}
	if blockChecksum(b.offset, payload) != binary.BigEndian.Uint32(head[4:]) {
		return fmt.Errorf("the block at byte %d has a wrong checksum", b.offset)
	}
	b.unread, b.last = payload, length < blockBytes
	b.offset += blockHeadBytes + int64(length)
	return nil
}

func blockChecksum(offset int64, payload []byte) uint32 {
	place := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(nil, uint64(offset)), uint32(len(payload)))
	table := crc32.MakeTable(crc32.Castagnoli)
	return crc32.Update(crc32.Checksum(place, table), table, payload)
}

// withHeads converts an offset that does not count the heads of blocks to one that does. For a block that could not be read, it
// returns where the block begins.
func (b *blockReader) withHeads(offset int64) int64 {
	return min(b.offset, offset+blockHeadBytes*(1+(offset-snapshotHeadBytes)/blockBytes))
}
