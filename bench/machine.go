package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
)

// measureMachine measures what a durable write cannot avoid: a sync while the other nodes sync too, the client's round trip, and
// the leader's.
func measureMachine(ctx context.Context, s system, o options, all *results) error {
	load := Load{Clients: 1, Duration: o.duration / 2}
	var sync time.Duration
	for _, files := range []int{1, nodes} {
		took := make([]time.Duration, files)
		var writers errgroup.Group
		for i := range files {
			writers.Go(func() (err error) { took[i], err = timeSync(ctx, load); return err })
		}
		if err := writers.Wait(); err != nil {
			return err
		}
		sync = took[0]
		all.add(fmt.Sprintf("append %d bytes and fdatasync, %d at a time: p50, ms", valueBytes, files), s.name, milliseconds(sync))
	}
	trip, err := timeRoundTrip(ctx, load)
	all.add(theFloor, s.name, milliseconds(sync+2*trip))
	return err
}

// timeSync returns the median time to append a value to a file and sync it.
func timeSync(ctx context.Context, load Load) (time.Duration, error) {
	file, err := os.CreateTemp("", "bench-")
	if err != nil {
		return 0, err
	}
	defer os.Remove(file.Name())
	defer file.Close()
	m, err := load.run(ctx, bare{file, func() error { return syscall.Fdatasync(int(file.Fd())) }})
	return m.P50, err
}

// timeRoundTrip returns the median time to send a value over loopback and receive it back.
func timeRoundTrip(ctx context.Context, load Load) (time.Duration, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer listener.Close()
	client, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		return 0, err
	}
	defer client.Close()
	server, err := listener.Accept()
	if err != nil {
		return 0, err
	}
	go func() {
		defer server.Close()
		_, _ = io.Copy(server, server) // the client notices an error
	}()
	echo := make([]byte, valueBytes)
	m, err := load.run(ctx, bare{client, func() error { _, err := io.ReadFull(client, echo); return err }})
	return m.P50, err
}

// bare is a store that only writes each value and then waits.
type bare struct {
	io.Writer
	wait func() error
}

func (b bare) put(_ context.Context, _ string, value []byte) error {
	if _, err := b.Write(value); err != nil {
		return err
	}
	return b.wait()
}

func (b bare) get(context.Context, string) error { return nil }
