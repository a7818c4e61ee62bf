package storage

import (
	"errors"
	"fmt"
	"io"
	"strings"
)

// tornInfix is in the name of the copy of a torn write, between the segment's name and the offset.
const tornInfix = ".torn-"

// isTornCopy reports whether a file in log/ is the copy of a torn write.
func isTornCopy(name string) bool { return strings.Contains(name, tornInfix) }

// repair makes the recovered log durable. It copies a torn write to a file and removes it from the segment. It writes
// the last batch again, unless the mark says that it was synced.
func (r *recovery) repair() (Recovered, error) {
	t := &r.tail
	found := Recovered{State: r.state, DirectoryID: r.directory.String()}
	if torn := t.size - t.end; torn > 0 {
		copied, err := r.copyTornBytes()
		if err != nil {
			return Recovered{}, err
		}
		if err := t.segment.Truncate(t.end); err != nil {
			return Recovered{}, err
		}
		found.TornBytes, found.TornFile, found.TornCopy = torn, t.segment.name, copied
		r.logger.Warn("removed a torn write from the end of the log",
			"file", r.dir.path(t.segment.name), "offset", t.end, "bytes", torn, "copy", copied)
	} else if err := r.truncateAgain(); err != nil {
		return Recovered{}, err
	}
	if err := r.rewrite(); err != nil {
		return Recovered{}, err
	}
	if err := r.dir.sync(t.segment, t.end); err != nil {
		return Recovered{}, err
	}
	t.size = t.end
	return found, errors.Join(r.dir.syncDir(logDir), r.dir.syncDir("."))
}

// truncateAgain truncates a segment that has no torn write. The previous process may have removed a torn write and
// failed to sync that. Then the disk still has the torn write, although the kernel does not show it.
func (r *recovery) truncateAgain() error {
	t := &r.tail
	if err := t.segment.Truncate(t.end + 1); err != nil { // without a change of length, the kernel would do nothing
		return err
	}
	return t.segment.Truncate(t.end)
}

// rewrite writes the last batch again, unless the mark says that it was synced. The previous process may have ended
// because of a failed sync. Then the kernel may have marked unwritten pages as clean, so another sync alone would not write them. If the
// segment has no whole batch, rewrite writes its header and a first batch.
func (r *recovery) rewrite() error {
	t := &r.tail
	if t.end == 0 {
		at := place{r.directory, t.number, headerBytes}
		b := appendHeader(nil, header{r.directory, t.number, t.first, t.previousLength})
		first := batch{hard: &r.state.HardState}
		if r.base != (base{}) {
			first.bases = []base{r.base}
			first.bases[0].reset = false
		}
		b = appendBatch(b, at, first)
		t.end = int64(len(b))
		return r.dir.write(t.segment, b, 0)
	}
	if r.mark.covers(t.number, t.end-1) {
		return nil
	}
	b := make([]byte, t.end-t.last)
	if _, err := t.segment.ReadAt(b, t.last); err != nil && !errors.Is(err, io.EOF) {
		return readError(t.segment.name, t.last, err)
	}
	at := place{r.directory, t.number, max(t.last, headerBytes)}
	if err := checkBatch(b[at.offset-t.last:], at); err != nil { // the kernel may have dropped pages of a failed sync meanwhile
		return fmt.Errorf("%s: the batch at offset %d has changed since it was first read: %w", r.dir.path(t.segment.name), at.offset, err)
	}
	return r.dir.write(t.segment, b, t.last)
}

// copyTornBytes copies the torn bytes to a file and returns its name. It returns "" if all of them are zero.
func (r *recovery) copyTornBytes() (string, error) {
	t := &r.tail
	something, err := r.eachChunk(func([]byte, int64) error { return nil })
	if err != nil || !something {
		return "", err
	}
	name := fmt.Sprintf("%s%s%d", t.segment.name, tornInfix, t.end)
	h, err := r.dir.openOrCreate(name)
	if err != nil {
		return "", err
	}
	err = h.Truncate(0)
	if err == nil {
		_, err = r.eachChunk(func(p []byte, offset int64) error { return r.dir.write(h, p, offset) })
	}
	if err == nil {
		err = r.dir.sync(h, t.size-t.end)
	}
	if err := errors.Join(err, h.Close()); err != nil {
		return "", fmt.Errorf("copy the torn write before removing it: %w", err)
	}
	return name, r.dir.syncDir(logDir)
}

// eachChunk calls take with successive parts of the torn bytes and their offset. It reports whether any byte is not
// zero.
func (r *recovery) eachChunk(take func(p []byte, offset int64) error) (something bool, err error) {
	t := &r.tail
	buf := make([]byte, min(scanBuffer, t.size-t.end))
	for at := t.end; at < t.size; at += int64(len(buf)) {
		p := buf[:min(int64(len(buf)), t.size-at)]
		if _, err := t.segment.ReadAt(p, at); err != nil && !errors.Is(err, io.EOF) {
			return false, readError(t.segment.name, at, err)
		}
		for _, b := range p {
			something = something || b != 0
		}
		if err := take(p, at-t.end); err != nil {
			return false, err
		}
	}
	return something, nil
}
