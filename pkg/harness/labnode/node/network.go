package node

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"time"

	"whitewater/pkg/wire"
)

const (
	// callTime is the maximum time that a call waits for its reply. In the lab's simulated network it is up to seven seconds.
	callTime = 4 * time.Second
	// failTime is the minimum duration of a failed call. Without it, a Raft that retries at once would use all of the CPU.
	failTime = 20 * time.Millisecond
)

// caller returns the implementation of the lab's ClientEnd.Call. That function returns true if the other node has executed the method
// and the reply is valid.
func caller(name, address string, log messages) func(method string, args, reply any) bool {
	client := wire.NewClient(wire.ClientOptions{Address: address, MaxPending: 1 << 16})
	return func(method string, args, reply any) bool {
		checkSendable(method, args)
		started := time.Now()
		ctx, cancel := context.WithTimeout(context.Background(), callTime)
		defer cancel()
		if err := client.Call(ctx, method, args, reply, nil); err != nil {
			if errors.Is(err, wire.ErrUnencodable) || errors.Is(err, wire.ErrUnknownMethod) {
				fail("%v", err)
			}
			log.write(name, method, args, nil, time.Since(started))
			time.Sleep(failTime - time.Since(started))
			return false
		}
		restoreTypes(reply)
		log.write(name, method, args, reply, time.Since(started))
		return true
	}
}

// Received must be called with the arguments of each request, before Raft gets them.
func Received(args any) { restoreTypes(args) }

// serve serves Raft's methods to the other nodes.
func serve(listener net.Listener, service any) error {
	server := wire.NewServer(wire.ServerOptions{Logger: slog.Default()})
	if err := server.Register("Raft", service); err != nil {
		return err
	}
	return server.Serve(listener)
}
