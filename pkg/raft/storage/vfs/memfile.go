package vfs

import (
	"errors"
	"io"
	"slices"
)

// memFile is a file of a Mem. Mem.mu guards it.
type memFile struct {
	data    content // the content that reads return
	synced  content // the content that survives a power loss
	changes []change
}

// change is a write that is not synced. If data is nil, it is a truncation to offset.
type change struct {
	offset int64
	data   []byte // never modified
}

// keptWrites is how many successive writes of the same length at the same place are remembered.
const keptWrites = 8

func (f *memFile) write(p []byte, offset int64) {
	if len(p) == 0 {
		return
	}
	if n := len(f.changes); n >= keptWrites && !slices.ContainsFunc(f.changes[n-keptWrites:], func(old change) bool {
		return old.offset != offset || len(old.data) != len(p)
	}) {
		// Forget the oldest. Otherwise a file that is never synced would need more and more memory.
		f.changes = slices.Delete(f.changes, n-keptWrites, n-keptWrites+1)
	}
	f.change(change{offset, slices.Clone(p)})
}

func (f *memFile) change(c change) {
	f.data.apply(c)
	f.changes = append(f.changes, c)
}

func (f *memFile) sync() {
	for _, c := range f.changes {
		f.synced.apply(c)
	}
	f.changes = nil
}

// content is the bytes of a file. Copies made by share use the same memory until one of them changes.
type content struct {
	bytes  []byte
	shared bool // bytes must be cloned before a change
}

func (c *content) share() content {
	c.shared = true
	return *c
}

// apply applies a change to the content.
func (c *content) apply(change change) {
	if change.data == nil {
		c.resize(change.offset)
		return
	}
	c.resize(max(change.offset+int64(len(change.data)), int64(len(c.bytes))))
	if c.shared {
		c.bytes, c.shared = slices.Clone(c.bytes), false
	}
	copy(c.bytes[change.offset:], change.data)
}

// resize changes the length. New bytes are zero.
func (c *content) resize(size int64) {
	if size <= int64(len(c.bytes)) {
		c.bytes = c.bytes[:size]
		return
	}
	if c.shared {
		c.bytes, c.shared = append(make([]byte, 0, size), c.bytes...), false
	}
	c.bytes = append(c.bytes, make([]byte, size-int64(len(c.bytes)))...)
}

// memHandle is an open file of a Mem.
type memHandle struct {
	mem  *Mem
	file *memFile
	name string
}

func (h *memHandle) ReadAt(p []byte, offset int64) (int, error) {
	if h.mem.ReadFault != nil {
		if err := h.mem.ReadFault(h.name, offset); err != nil {
			return 0, err
		}
	}
	h.mem.mu.Lock()
	defer h.mem.mu.Unlock()
	data := h.file.data.bytes
	if offset >= int64(len(data)) {
		return 0, io.EOF
	}
	n := copy(p, data[offset:])
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

func (h *memHandle) WriteAt(p []byte, offset int64) (int, error) {
	h.mem.changing.Lock()
	defer h.mem.changing.Unlock()
	n, err := h.mem.fault(Step{Op: OpWrite, Name: h.name, Data: p, Offset: offset})
	if err == nil {
		n = len(p)
	}
	h.mem.mu.Lock()
	defer h.mem.mu.Unlock()
	h.file.write(p[:n], offset)
	if errors.Is(err, io.ErrShortWrite) {
		err = nil // simulate a short write without an error
	}
	return n, err
}

func (h *memHandle) Truncate(size int64) error {
	h.mem.changing.Lock()
	defer h.mem.changing.Unlock()
	if _, err := h.mem.fault(Step{Op: OpTruncate, Name: h.name, Offset: size}); err != nil {
		return err
	}
	h.mem.mu.Lock()
	defer h.mem.mu.Unlock()
	h.file.change(change{offset: size})
	return nil
}

// Sync implements File. If it fails, the kernel considers the pages clean: reads return them, but no later Sync writes them.
func (h *memHandle) Sync() error {
	h.mem.changing.Lock()
	defer h.mem.changing.Unlock()
	_, err := h.mem.fault(Step{Op: OpSync, Name: h.name})
	h.mem.mu.Lock()
	defer h.mem.mu.Unlock()
	if err != nil {
		h.file.changes = nil
		return err
	}
	h.file.sync()
	return nil
}

func (h *memHandle) Size() (int64, error) {
	h.mem.mu.Lock()
	defer h.mem.mu.Unlock()
	return int64(len(h.file.data.bytes)), nil
}

func (h *memHandle) Close() error { return nil }
