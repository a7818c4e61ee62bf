// Package wire implements remote procedure calls: MessagePack-RPC frames over TCP, with net/rpc's methods. docs/raftnode/formats.md
// describes the format, the limits and the error codes.
//
// It has three parts that can be used separately:
//
//   - Scanner splits a stream into Frames without decoding them. ParseFrame, Field and similar functions read parts of
//     a frame in place.
//   - Client calls one peer. It dials when necessary, limits how often it dials, and sends requests in order.
//   - Server serves the methods of registered values.
//
// Rules that the code keeps:
//
//   - Memory is allocated for received bytes, never for a length that a peer declares. A frame is decoded only after
//     the Scanner has checked the whole frame against the Limits.
//   - A frame is written completely, or its connection is closed.
//   - Abandoning a call frees its memory and does not close the connection.
//   - errors.Is works for errors that a method returns; see Codes.
//
// Goroutines:
//
//	goroutine              what it does                         ends with
//	clientConn.run         dials, sends queued calls            Client.Close, the connection
//	net/rpc client input   reads responses                      the connection
//	Server.Serve           accepts connections                  Server.Close
//	net/rpc ServeCodec     reads requests of one connection     the connection
//	net/rpc call           runs one method                      the method
//	responseWriter         writes responses that are ready      an empty buffer
//
// No goroutine holds two of the package's locks at the same time, except that arrivalWatch.mu is taken before others.
//
// The codecs use go-msgpack's encoder and decoder. Its ready-made RPC codecs are not used: they read without a buffer,
// hang on values that cannot be encoded, and have no limits.
package wire
