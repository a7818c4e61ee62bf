package nats

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "nats",
		New: func(s driver.Spec, o driver.Options) (load.Driver, error) {
			return newNATS(max(s.Replicas, 1), o.TLS), nil
		},
	}
}

// NATS implements load.Driver.
type NATS struct {
	replicas int
	tls      *tls.Config
	stream   chan streamState // holds one value, which the clients share
	consumer chan streamState // the same for the consumer of the queue
}

// streamState is what the clients know of the stream.
type streamState struct {
	exists  bool
	missing time.Time // when the servers first reported the stream as missing; zero: it is not missing
}

func newNATS(replicas int, config *tls.Config) NATS {
	d := NATS{replicas: replicas, tls: config, stream: make(chan streamState, 1), consumer: make(chan streamState, 1)}
	d.stream <- streamState{}
	d.consumer <- streamState{}
	return d
}

const (
	natsStream = "whitewater"
	streamLost = 10 * time.Second
	lagPause   = 50 * time.Millisecond // between two reads at a replica that lacks the next message
)

// Kinds implements load.Driver.
func (NATS) Kinds() []load.Kind { return []load.Kind{load.Append, load.Enqueue, load.Dequeue} }

// Connect implements load.Driver.
func (d NATS) Connect() load.Conn {
	return &natsConn{driver: d, open: map[string]*natsSession{}}
}

type natsConn struct {
	driver NATS
	open   map[string]*natsSession // by URL
	read   natsRead                // the last one, if it has not reached its end
}

// natsRead is how far a get has come. Each message takes a round trip, so a get of a long key can need the time of several attempts.
type natsRead struct {
	key      string
	call     int64  // with the key, it tells operations apart
	at, end  uint64 // the positions of the last message that was read, and of the marker
	value    []byte
	revision uint64
}

// natsSession is a connection to one server.
type natsSession struct {
	conn *nats.Conn
	js   jetstream.JetStream

	pullFailed bool // in the last dequeue
}

// Close implements load.Conn.
func (c *natsConn) Close() {
	for url := range c.open {
		c.drop(url)
	}
}

func (c *natsConn) drop(url string) {
	c.open[url].conn.Close()
	delete(c.open, url)
}

// Do implements load.Conn.
func (c *natsConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	s := c.open[node.URL]
	if s == nil || s.conn.IsClosed() {
		var err error
		if s, err = dialNATS(ctx, node.URL, c.driver.tls); err != nil {
			return load.Reply{Outcome: load.Refused, Err: err.Error()}
		}
		c.open[node.URL] = s
	}
	if err := c.driver.createStream(ctx, s.js); err != nil {
		return load.Reply{Outcome: load.Refused, Err: fmt.Sprintf("create stream %s: %v", natsStream, err)}
	}
	var err error
	switch op.Kind {
	case load.Get:
		err = s.read(ctx, op, &c.read)
	case load.Dequeue:
		return c.driver.dequeue(ctx, s, op)
	case load.Enqueue:
		_, err = s.publish(ctx, subject(natsQueue), op.Input)
	default:
		op.Revision, err = s.publish(ctx, subject(op.Key), op.Input)
		op.Index = op.Revision
	}
	switch {
	case errors.Is(err, jetstream.ErrNoStreamResponse): // no stream has received the message
		c.driver.lookForStream(ctx, s.js)
		return load.Reply{Outcome: load.Refused, Err: err.Error()}
	case err != nil:
		c.drop(node.URL)
		return load.Reply{Outcome: load.Unknown, Err: err.Error()}
	}
	return load.Reply{Outcome: load.OK}
}

func dialNATS(ctx context.Context, url string, config *tls.Config) (*natsSession, error) {
	deadline, ok := ctx.Deadline()
	if !ok {
		deadline = time.Now().Add(nats.DefaultTimeout)
	}
	// A server names its peers in its greeting. If it ends just then, the library would connect to one of these in its place.
	options := []nats.Option{nats.NoReconnect(), nats.IgnoreDiscoveredServers(), nats.Timeout(time.Until(deadline)), nats.SetCustomDialer(contextDialer{ctx})}
	if config != nil {
		options = append(options, nats.Secure(config.Clone()))
	}
	conn, err := nats.Connect(url, options...)
	if err != nil {
		return nil, err
	}
	js, err := jetstream.New(conn)
	if err != nil {
		conn.Close()
		return nil, err
	}
	return &natsSession{conn: conn, js: js}, nil
}

// createStream creates the stream if it does not exist. One client at a time does so: if several do at once, or right after a restart,
// NATS 2.9 logs duplicate assignments and can lose the stream.
func (d NATS) createStream(ctx context.Context, js jetstream.JetStream) (err error) {
	var state streamState
	select {
	case state = <-d.stream:
	case <-ctx.Done():
		return ctx.Err()
	}
	if !state.exists {
		_, err = js.CreateStream(ctx, jetstream.StreamConfig{
			Name: natsStream, Subjects: []string{subject(">")}, Replicas: d.replicas, Storage: jetstream.FileStorage,
			AllowDirect: true, // every replica answers reads, so they are fast and show what each has
		})
		state = streamState{exists: err == nil}
	}
	d.stream <- state
	return err
}

// lookForStream asks whether the stream still exists. Servers that have just started report the stream as missing until they have read
// their logs. If the stream stays missing for longer than streamLost, it counts as lost, and the next operation creates it again.
func (d NATS) lookForStream(ctx context.Context, js jetstream.JetStream) {
	_, err := js.Stream(ctx, natsStream)
	state := <-d.stream
	switch {
	case !errors.Is(err, jetstream.ErrStreamNotFound):
		state.missing = time.Time{}
	case state.missing.IsZero():
		state.missing = time.Now()
	case time.Since(state.missing) > streamLost:
		state.exists = false
	}
	d.stream <- state
}

// contextDialer gives up when a context ends.
type contextDialer struct{ ctx context.Context }

// Dial implements nats.CustomDialer.
func (d contextDialer) Dial(network, address string) (net.Conn, error) {
	return route.Dial(d.ctx, network, address)
}

func subject(key string) string { return natsStream + "." + key }

// publish returns the message's position in the stream.
func (s *natsSession) publish(ctx context.Context, subject, text string) (uint64, error) {
	ack, err := s.js.Publish(ctx, subject, []byte(text), jetstream.WithRetryAttempts(0))
	if err != nil {
		return 0, err
	}
	return ack.Sequence, nil
}

// read reads the messages of a key. A lagging server could silently omit the newest ones. So the client first publishes an empty message as
// a marker, and reads up to that marker. A further attempt of the same operation goes on where r has stopped.
func (s *natsSession) read(ctx context.Context, op *load.Operation, r *natsRead) error {
	if r.key != op.Key || r.call != op.Call || r.end == 0 {
		end, err := s.publish(ctx, subject(op.Key), "")
		if err != nil {
			return err
		}
		*r = natsRead{key: op.Key, call: op.Call, end: end}
	}
	stream, err := s.js.Stream(ctx, natsStream)
	if err != nil {
		return err
	}
	for r.at < r.end {
		m, err := stream.GetMsg(ctx, r.at+1, jetstream.WithGetMsgSubject(subject(op.Key)))
		if errors.Is(err, jetstream.ErrMsgNotFound) { // this replica lags, or the marker is gone
			select {
			case <-time.After(lagPause):
				continue
			case <-ctx.Done():
				*r = natsRead{}
			}
		}
		if err != nil {
			return err
		}
		if r.at = m.Sequence; len(m.Data) > 0 {
			r.value, r.revision = append(r.value, m.Data...), r.at
		}
	}
	op.Output, op.Found, op.Revision = string(r.value), len(r.value) > 0, r.revision
	*r = natsRead{}
	return nil
}
