package kv

import (
	"bytes"
	"encoding/binary"
	"slices"

	"whitewater/pkg/raft/protocol"
)

const (
	maxPageBytes   = 2048 // a larger page is split
	maxInlineBytes = 512  // a larger value is stored outside its page
)

// keyPage holds neighbouring keys of a keyTable in one allocation.
type keyPage struct {
	data       []byte // cells, sorted by key
	generation uint64 // the table's generation when the page was created
}

// cell is one key in a page. Its slices point into the page.
type cell struct {
	start, end int // offsets in keyPage.data
	key        []byte
	revision   protocol.Index
	valueBytes int
	inline     []byte // the value, unless it is longer than maxInlineBytes
}

// appendCell encodes a cell. The revision has a fixed width, so a new value of the same length fits in the old one's place.
func appendCell(b []byte, key string, r record) []byte {
	b = binary.AppendUvarint(b, uint64(len(key)))
	b = binary.AppendUvarint(b, uint64(len(r.value)))
	b = binary.LittleEndian.AppendUint64(b, uint64(r.revision))
	b = append(b, key...)
	if len(r.value) <= maxInlineBytes {
		b = append(b, r.value...)
	}
	return b
}

// cellAt decodes the cell that begins at offset start.
func (p *keyPage) cellAt(start int) (c cell) {
	keyBytes, n := binary.Uvarint(p.data[start:])
	valueBytes, m := binary.Uvarint(p.data[start+n:])
	rest := p.data[start+n+m:]
	c.revision, rest = protocol.Index(binary.LittleEndian.Uint64(rest)), rest[8:]
	c.key, rest = rest[:keyBytes], rest[keyBytes:]
	if valueBytes <= maxInlineBytes {
		c.inline, rest = rest[:valueBytes], rest[valueBytes:]
	}
	c.start, c.end, c.valueBytes = start, len(p.data)-len(rest), int(valueBytes)
	return c
}

// cells iterates over the cells in ascending order.
func (p *keyPage) cells(yield func(cell) bool) {
	for start := 0; start < len(p.data); {
		c := p.cellAt(start)
		if !yield(c) {
			return
		}
		start = c.end
	}
}

// find returns a key's cell. If the key is missing, find returns an empty cell at the offset where the key belongs.
func (p *keyPage) find(key string) (c cell, found bool) {
	start := 0
	for ; start < len(p.data); start = c.end {
		if c = p.cellAt(start); string(c.key) >= key {
			if string(c.key) == key {
				return c, true
			}
			break
		}
	}
	return cell{start: start, end: start}, false
}

// replace replaces the cell "old" by the bytes in "encoded". If the page's size changes to more than cap(p.data), or to less than half of
// that capacity, it reallocates p.data.
func (p *keyPage) replace(old cell, encoded []byte) {
	switch size := len(p.data) - (old.end - old.start) + len(encoded); {
	case size == len(p.data):
		copy(p.data[old.start:], encoded)
	case size > cap(p.data) || size < cap(p.data)/2:
		p.data = slices.Concat(p.data[:old.start], encoded, p.data[old.end:])
	default:
		p.data = slices.Replace(p.data, old.start, old.end, encoded...)
	}
}

// split moves the upper half of the cells to a new page. It returns nil if p is small enough, or has only one cell.
func (p *keyPage) split() *keyPage {
	if len(p.data) <= maxPageBytes {
		return nil
	}
	for c := range p.cells {
		if c.start > 0 && c.end > len(p.data)/2 {
			upper := &keyPage{data: bytes.Clone(p.data[c.start:]), generation: p.generation}
			p.data = bytes.Clone(p.data[:c.start])
			return upper
		}
	}
	return nil
}
