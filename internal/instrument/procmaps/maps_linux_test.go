package procmaps

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

func TestRead_ARemovedFileWithSpaces(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "two  spaces"))
	if err != nil {
		t.Fatal(err)
	}
	page := int64(os.Getpagesize())
	memory, err := syscall.Mmap(int(file.Fd()), page, 1, syscall.PROT_READ, syscall.MAP_SHARED)
	if err := errors.Join(err, file.Close(), os.Remove(file.Name())); err != nil {
		t.Fatal(err)
	}
	all, err := Read(os.Getpid())
	i := slices.IndexFunc(all, func(m Mapping) bool { return strings.HasSuffix(m.Path, "/two  spaces") })
	if err := errors.Join(err, syscall.Munmap(memory)); err != nil || i < 0 {
		t.Fatal(all, err)
	}
	if m := all[i]; !m.Shared || m.Writable || !m.Deleted || m.Offset != page || m.End-m.Start != page || m.Inode == 0 {
		t.Errorf("%+v", m)
	}
}
