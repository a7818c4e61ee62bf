package node

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"reflect"
	"strings"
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
func caller(name, address string, calls map[string]Call, log messages, seen *traffic) func(method string, args, reply any) bool {
	client := wire.NewClient(wire.ClientOptions{Address: address, MaxPending: 1 << 16})
	return func(method string, args, reply any) bool {
		service, handler, _ := strings.Cut(method, ".")
		call := calls[handler]
		request, err := seal(args, call.Args, call.Entry)
		if err != nil {
			fail("encode the arguments of %s: %v", method, err)
		}
		request[keyHandler] = handler
		request[keySender] = log.from
		seen.sends(name, call.Name, request)
		started := time.Now()
		ctx, cancel := context.WithTimeout(context.Background(), callTime)
		defer cancel()
		var response Envelope
		if err := client.Call(ctx, service+"."+cmp.Or(call.Name, handler), request, &response, nil); err != nil {
			if errors.Is(err, wire.ErrUnencodable) || errors.Is(err, wire.ErrUnknownMethod) {
				fail("%v", err)
			}
			log.write(name, method, args, nil, time.Since(started))
			time.Sleep(failTime - time.Since(started))
			return false
		}
		if err := response.open(reply, call.Reply); err != nil {
			fail("decode the reply of %s: %v", method, err)
		}
		log.write(name, method, args, reply, time.Since(started))
		return true
	}
}

// Handlers passes requests to the RPC handlers of the lab's Raft. It has a method for each RPC of the paper, and the request names the
// handler. For another name on the wire, embed it and add a method that calls [Handlers.Handle].
type Handlers struct {
	raft  any
	calls map[string]Call
	dog   *watchdog
	seen  *traffic
}

// AppendEntries calls Handle.
func (h Handlers) AppendEntries(request, response *Envelope) error {
	return h.Handle(request, response)
}

// RequestVote calls Handle.
func (h Handlers) RequestVote(request, response *Envelope) error { return h.Handle(request, response) }

// InstallSnapshot calls Handle.
func (h Handlers) InstallSnapshot(request, response *Envelope) error {
	return h.Handle(request, response)
}

// Handle calls the handler that a request names.
func (h Handlers) Handle(request, response *Envelope) (err error) {
	name, _ := (*request)[keyHandler].(string)
	handler, call := reflect.ValueOf(h.raft).MethodByName(name), h.calls[name]
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Pointer {
		fail("another node called Raft.%s, but type Raft has no method %[1]s(args, reply)", name)
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	if err := request.open(args.Interface(), call.Args); err != nil {
		fail("decode the arguments of Raft.%s: %v", name, err)
	}
	returned := h.dog.enter(handlerCall)
	handler.Call([]reflect.Value{args.Elem(), reply})
	returned()
	h.seen.handled(call.Name, *request)
	if *response, err = seal(reply.Interface(), call.Reply, nil); err != nil {
		fail("encode the reply of Raft.%s: %v", name, err)
	}
	return nil
}

// serve serves Raft's methods to the other nodes.
func serve(listener net.Listener, service any) error {
	server := wire.NewServer(wire.ServerOptions{Logger: slog.Default()})
	if err := server.Register("Raft", service); err != nil {
		return err
	}
	return server.Serve(listener)
}
