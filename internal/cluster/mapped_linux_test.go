package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
)

func TestMappedForWriting_LeavesOutPrivateCopies(t *testing.T) {
	for flags, want := range map[int]bool{syscall.MAP_SHARED: true, syscall.MAP_PRIVATE: false} {
		file, err := os.Create(filepath.Join(t.TempDir(), "mapped.db"))
		if err != nil {
			t.Fatal(err)
		}
		memory, err := syscall.Mmap(int(file.Fd()), 0, 1, syscall.PROT_WRITE, flags)
		paths := mappedForWriting([]int{os.Getpid()})
		found := slices.ContainsFunc(paths, func(path string) bool { return filepath.Base(path) == "mapped.db" })
		if err := errors.Join(err, syscall.Munmap(memory), file.Close()); err != nil || found != want {
			t.Errorf("with the flags %d: %v, %v", flags, paths, err)
		}
	}
}
