package node

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"sync"
	"syscall"
)

// disk stores Raft's state and snapshot, alternating between two files. Each save overwrites and syncs the older file, so a crash during
// the save leaves the other file intact.
//
//	+-----------------+----------------+---------------+----------------+-------+----------+
//	| CRC-32C of rest | number of save | snapshot size | state size     | state | snapshot |
//	|         4 bytes |              8 |             8 |              8 |       |          |
//	+-----------------+----------------+---------------+----------------+-------+----------+
//
// Numbers are big endian. Bytes after the snapshot are left over from a longer save.
type disk struct {
	files [2]*os.File

	mu     sync.Mutex // guards the fields below
	number uint64     // sequence number of the last save
}

const diskHead = 4 + 3*8

// openDisk opens the files in a folder, and returns what was saved last.
func openDisk(dir string) (d *disk, state, snapshot []byte, err error) {
	d = &disk{}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, nil, nil, err
	}
	for i := range d.files {
		if d.files[i], err = os.OpenFile(filepath.Join(dir, fmt.Sprintf("raft-%d", i)), os.O_CREATE|os.O_RDWR, 0o644); err != nil {
			return nil, nil, nil, errors.Join(err, d.close())
		}
		data, err := io.ReadAll(d.files[i])
		if err != nil {
			return nil, nil, nil, errors.Join(err, d.close())
		}
		if number, s, snap, ok := decodeSave(data); ok && number > d.number {
			d.number, state, snapshot = number, s, snap
		}
	}
	return d, state, snapshot, syncFolder(dir)
}

func syncFolder(dir string) error {
	folder, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}

// save writes and syncs the state returned by read(). It calls read() under the lock, so an older state never replaces a newer one.
func (d *disk) save(read func() (state, snapshot []byte)) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	state, snapshot := read()
	file := d.files[(d.number+1)%2]
	if _, err := file.WriteAt(encodeSave(d.number+1, state, snapshot), 0); err != nil {
		return err
	}
	if err := syscall.Fdatasync(int(file.Fd())); err != nil {
		return err
	}
	d.number++
	return nil
}

func (d *disk) close() error {
	var errs []error
	for _, f := range d.files {
		if f != nil {
			errs = append(errs, f.Close())
		}
	}
	return errors.Join(errs...)
}

func encodeSave(number uint64, state, snapshot []byte) []byte {
	b := make([]byte, 4, diskHead+len(state)+len(snapshot))
	for _, n := range []uint64{number, uint64(len(snapshot)), uint64(len(state))} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	b = append(append(b, state...), snapshot...)
	binary.BigEndian.PutUint32(b, crc32.Checksum(b[4:], crc32.MakeTable(crc32.Castagnoli)))
	return b
}

// decodeSave reads a file. ok is false if it was never written completely.
func decodeSave(b []byte) (number uint64, state, snapshot []byte, ok bool) {
	if len(b) < diskHead {
		return 0, nil, nil, false
	}
	number = binary.BigEndian.Uint64(b[4:])
	snapshots, states := binary.BigEndian.Uint64(b[12:]), binary.BigEndian.Uint64(b[20:])
	rest := uint64(len(b) - diskHead)
	if states > rest || snapshots > rest-states {
		return 0, nil, nil, false
	}
	end := diskHead + states + snapshots
	if binary.BigEndian.Uint32(b) != crc32.Checksum(b[4:end], crc32.MakeTable(crc32.Castagnoli)) {
		return 0, nil, nil, false
	}
	return number, b[diskHead : diskHead+states], b[diskHead+states : end], true
}
