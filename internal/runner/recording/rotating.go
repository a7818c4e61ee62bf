package recording

import (
	"os"
	"path/filepath"
)

// rotateAt is the size at which a file becomes the older one, and a new one begins.
const rotateAt = 32 << 20

// rotating keeps the last lines of a long run in two files.
type rotating struct {
	file    *os.File
	older   string // path
	most    int    // maximum size of a file in bytes
	written int    // bytes written to the current file
}

func createRotating(dir, name, older string) (*rotating, error) {
	file, err := os.Create(filepath.Join(dir, name))
	return &rotating{file: file, older: filepath.Join(dir, older), most: rotateAt}, err
}

// Write writes whole lines. It begins a new file if the current one is full.
func (r *rotating) Write(lines []byte) (int, error) {
	if r.written+len(lines) > r.most {
		if err := r.rotate(); err != nil {
			return 0, err
		}
	}
	r.written += len(lines)
	return r.file.Write(lines)
}

func (r *rotating) rotate() error {
	if err := os.Rename(r.file.Name(), r.older); err != nil {
		return err
	}
	next, err := os.Create(r.file.Name())
	if err != nil {
		return err
	}
	full := r.file
	r.file, r.written = next, 0
	return full.Close()
}

func (r *rotating) Close() error { return r.file.Close() }
