package kv

import (
	"bytes"

	"github.com/tidwall/btree"

	"whitewater/pkg/raft/protocol"
)

// record is the value of one key. Readers may share the value, so its bytes must not change.
type record struct {
	value    []byte
	revision protocol.Index
}

// keyTable is a sorted map from keys to records. The zero value is an empty table.
//
// It stores the keys in pages: byte slices that each hold many keys and their records. If every key had its own allocation, the garbage
// collector would have to follow millions of pointers.
type keyTable struct {
	pages      btree.Map[string, *keyPage] // by the lowest key that the page may hold
	large      btree.Map[string, []byte]   // values of more than maxInlineBytes, by key
	generation uint64                      // number of calls to freeze
	count      int                         // number of keys
	bytes      int64                       // total size of all keys and values
}

// freeze returns a read-only copy of the table, in constant time. Later changes to t do not affect the copy.
func (t *keyTable) freeze() *keyTable {
	t.generation++
	return &keyTable{pages: *t.pages.Copy(), large: *t.large.Copy(), count: t.count, bytes: t.bytes}
}

// get returns a key's record, and whether the key exists. The record stays valid when the table changes.
func (t *keyTable) get(key string) (record, bool) {
	_, p := t.pageFor(key)
	if p == nil {
		return record{}, false
	}
	c, found := p.find(key)
	if !found {
		return record{}, false
	}
	return t.record(c).detached(), true
}

// ascend calls visit in ascending order for each key that is at least "from", until visit returns false.
// The arguments of visit point into a page. To keep them, copy the key and call record.detached.
func (t *keyTable) ascend(from string, visit func(key []byte, r record) bool) {
	lowest, _ := t.pageFor(from)
	t.pages.Ascend(lowest, func(_ string, p *keyPage) bool {
		for c := range p.cells {
			if string(c.key) >= from && !visit(c.key, t.record(c)) {
				return false
			}
		}
		return true
	})
}

// set adds or replaces a key. A value of up to maxInlineBytes is copied into the page. A longer value is stored without copying, so the
// caller must not change its bytes afterwards.
func (t *keyTable) set(key string, r record) {
	_, p := t.writablePageFor(key)
	old, found := p.find(key)
	if found {
		t.release(old)
	}
	t.count++
	t.bytes += int64(len(key) + len(r.value))
	if len(r.value) > maxInlineBytes {
		t.large.Set(key, r.value)
	}
	p.replace(old, appendCell(make([]byte, 0, 256), key, r))
	if upper := p.split(); upper != nil {
		t.pages.Set(string(upper.cellAt(0).key), upper)
	}
}

// delete removes a key, if it exists.
func (t *keyTable) delete(key string) {
	lowest, p := t.writablePageFor(key)
	if old, found := p.find(key); found {
		t.release(old)
		p.replace(old, nil)
	}
	if len(p.data) == 0 {
		t.pages.Delete(lowest)
	}
}

// release subtracts a cell from the table's sizes, and deletes its value from t.large.
func (t *keyTable) release(c cell) {
	t.count--
	t.bytes -= int64(len(c.key) + c.valueBytes)
	if c.valueBytes > maxInlineBytes {
		t.large.Delete(string(c.key))
	}
}

// pageFor returns the page where key belongs, and that page's key in t.pages. The page is nil if key is below all pages.
func (t *keyTable) pageFor(key string) (lowest string, p *keyPage) {
	t.pages.Descend(key, func(k string, v *keyPage) bool {
		lowest, p = k, v
		return false
	})
	return lowest, p
}

// writablePageFor is like pageFor, but it creates a missing page. It also copies a page that a frozen table may still read.
func (t *keyTable) writablePageFor(key string) (lowest string, p *keyPage) {
	lowest, p = t.pageFor(key)
	switch {
	case p == nil:
		p = &keyPage{generation: t.generation}
	case p.generation != t.generation:
		p = &keyPage{generation: t.generation, data: bytes.Clone(p.data)}
	default:
		return lowest, p
	}
	t.pages.Set(lowest, p)
	return lowest, p
}

func (t *keyTable) record(c cell) record {
	value := c.inline
	if c.valueBytes > maxInlineBytes {
		value, _ = t.large.Get(string(c.key))
	}
	return record{value: value, revision: c.revision}
}

// detached returns r with a value that does not point into a page.
func (r record) detached() record {
	if len(r.value) <= maxInlineBytes {
		r.value = append([]byte(nil), r.value...)
	}
	return r
}
