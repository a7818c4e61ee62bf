//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
)

// BenchmarkWrite measures what the observation costs a program that writes 100 bytes at a time.
func BenchmarkWrite(b *testing.B) {
	for _, observed := range []bool{false, true} {
		b.Run("observed="+strconv.FormatBool(observed), func(b *testing.B) {
			dir := b.TempDir()
			d, err := New(dir)
			if err != nil {
				b.Fatal(err)
			}
			cmd := exec.Command("dd", "if=/dev/zero", "bs=100", "count="+strconv.Itoa(b.N), "of="+filepath.Join(dir, "f"))
			start := cmd.Start
			if observed {
				start = func() error { return d.Start(cmd) }
			}
			if err := start(); err != nil {
				b.Fatal(err)
			}
			if err := cmd.Wait(); err != nil {
				b.Fatal(err)
			}
		})
	}
}

// BenchmarkWrite_BesideTruncations measures the same writes while another process truncates another file all the time. They take turns.
func BenchmarkWrite_BesideTruncations(b *testing.B) {
	dir := b.TempDir()
	d, err := New(dir)
	if err != nil {
		b.Fatal(err)
	}
	cmd := exec.Command("sh", "-c", `(until [ -e done ]; do : >g; done) & dd if=/dev/zero bs=100 count=$0 of=f; : >done; wait`, strconv.Itoa(b.N))
	cmd.Dir = dir
	if err := d.Start(cmd); err != nil {
		b.Fatal(err)
	}
	if err := errors.Join(cmd.Wait(), d.awaitEnd(b.Context()), d.Forget()); err != nil {
		b.Fatal(err)
	}
}
