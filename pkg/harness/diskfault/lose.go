//go:build linux && (amd64 || arm64)

package diskfault

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"golang.org/x/sys/unix"
)

// Lose simulates a power loss: it undoes every change that is not durable. Whatever remains counts as durable from then on.
// Kill the program first; Lose waits until all the program's processes have ended. If some file operations were not tracked, Lose undoes
// nothing and returns ErrUnsupported.
func (d *Disk) Lose(ctx context.Context) (Loss, error) {
	if err := d.awaitEnd(ctx); err != nil {
		return Loss{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.unobserved != "" {
		return Loss{}, errors.Join(fmt.Errorf("%w: %s", ErrUnsupported, d.unobserved), d.forget())
	}
	var loss Loss
	for _, f := range d.files {
		loss.Bytes += f.written
	}
	for _, c := range slices.Backward(d.names) {
		changed, err := c.undo()
		if err != nil {
			return loss, fmt.Errorf("%w: %w", ErrIncomplete, err)
		}
		if changed {
			loss.Names = append(loss.Names, c.path)
		}
	}
	if err := d.restoreFiles(&loss); err != nil {
		return loss, fmt.Errorf("%w: %w", ErrIncomplete, err)
	}
	return loss, d.forget()
}

// awaitEnd waits until all programs started on this Disk, and their children, have ended.
func (d *Disk) awaitEnd(ctx context.Context) error {
	d.mu.Lock()
	sessions := slices.Clone(d.sessions)
	d.mu.Unlock()
	for _, s := range sessions {
		select {
		case <-s.ended:
		case <-ctx.Done():
			return fmt.Errorf("a program still uses %s: kill it first: %w", d.dir, ctx.Err())
		}
	}
	return nil
}

func (d *Disk) restoreFiles(loss *Loss) error {
	return filepath.WalkDir(d.dir, func(path string, e fs.DirEntry, err error) error {
		if path == d.dir && errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil || !e.Type().IsRegular() {
			return err
		}
		var st unix.Stat_t
		if err := unix.Stat(path, &st); err != nil {
			return err
		}
		f := d.files[identity{st.Dev, st.Ino}]
		switch {
		case f == nil:
		case f.unseen != "":
			loss.NotObserved = append(loss.NotObserved, path+": "+f.unseen)
		default:
			changed, err := f.restore(path)
			if changed {
				loss.Files = append(loss.Files, path)
			}
			return err
		}
		return nil
	})
}
