package main

import (
	"context"
	"os"
	"syscall"
)

// disk appends each value to a file and syncs it. It is the least that a durable write has to do.
type disk struct{ *os.File }

func (d disk) put(_ context.Context, _ string, value []byte) error {
	if _, err := d.Write(value); err != nil {
		return err
	}
	return syscall.Fdatasync(int(d.Fd()))
}

func (d disk) get(context.Context, string) error { return nil }
