package rabbitmq

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math"
	"net"

	amqp "github.com/rabbitmq/amqp091-go"

	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "rabbitmq",
		New:  func(_ driver.Spec, o driver.Options) (load.Driver, error) { return newRabbitMQ(o.TLS), nil },
	}
}

type rabbitMQ struct {
	declared chan bool   // holds one value, which the clients share, so that one at a time declares the queue
	tls      *tls.Config // for URLs that begin with amqps://
}

const rabbitQueue = "whitewater"

// rabbitDeliveries is how often a message may be delivered. Each dequeue that a client gives up counts, and by default RabbitMQ 4 drops a
// message after 20. Its value for "no limit", -1, does not mean that in RabbitMQ 3.
const rabbitDeliveries = int32(math.MaxInt32)

func newRabbitMQ(config *tls.Config) rabbitMQ {
	d := rabbitMQ{declared: make(chan bool, 1), tls: config}
	d.declared <- false
	return d
}

// Kinds implements load.Driver.
func (rabbitMQ) Kinds() []load.Kind { return []load.Kind{load.Enqueue, load.Dequeue} }

// Connect implements load.Driver.
func (d rabbitMQ) Connect() load.Conn {
	return &rabbitConn{driver: d, open: map[string]*rabbitSession{}}
}

type rabbitConn struct {
	driver rabbitMQ
	open   map[string]*rabbitSession // by URL
}

// Close implements load.Conn.
func (c *rabbitConn) Close() {
	for _, s := range c.open {
		s.end()
	}
	clear(c.open)
}

// Do implements load.Conn.
func (c *rabbitConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	s := c.open[node.URL]
	if s == nil || s.channel.IsClosed() {
		if s != nil {
			s.end()
			delete(c.open, node.URL)
		}
		var err error
		if s, err = dialRabbitMQ(ctx, node.URL, c.driver.tls); err != nil {
			return driver.ReplyTo(driver.NotApplied(err))
		}
		c.open[node.URL] = s
	}
	defer context.AfterFunc(ctx, s.end)() // the library's calls do not end with a context
	err := c.driver.declare(ctx, s)
	if err == nil && op.Kind == load.Enqueue {
		err = s.enqueue(ctx, op)
	} else if err == nil {
		err = s.dequeue(op)
	}
	if e, ok := errors.AsType[*amqp.Error](err); ok && e.Code == amqp.NotFound || errors.Is(err, errNoQueue) {
		<-c.driver.declared
		c.driver.declared <- false // a queue that is lost then shows as lost messages
	}
	if err != nil {
		s.end() // the server takes back a message that was not acknowledged
		delete(c.open, node.URL)
	}
	return driver.ReplyTo(err)
}

func (d rabbitMQ) declare(ctx context.Context, s *rabbitSession) (err error) {
	select {
	case declared := <-d.declared:
		if !declared {
			_, err = s.channel.QueueDeclare(rabbitQueue, true, false, false, false, amqp.Table{
				"x-queue-type": "quorum", "x-quorum-initial-group-size": int32(driver.MaxCopies), "x-delivery-limit": rabbitDeliveries,
			})
		}
		d.declared <- err == nil
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		return driver.NotApplied(fmt.Errorf("declare queue %s: %w", rabbitQueue, err))
	}
	return nil
}

// rabbitSession is a connection to one node, with one channel.
type rabbitSession struct {
	socket   net.Conn
	channel  *amqp.Channel
	returned chan amqp.Return
}

func (s *rabbitSession) end() {
	s.socket.Close() // an error does not matter: nobody waits for a response
}

func dialRabbitMQ(ctx context.Context, url string, config *tls.Config) (*rabbitSession, error) {
	uri, err := amqp.ParseURI(url)
	if err != nil {
		return nil, err
	}
	socket, err := route.Dial(ctx, "tcp", net.JoinHostPort(uri.Host, fmt.Sprint(uri.Port)))
	if err != nil {
		return nil, err
	}
	s := &rabbitSession{socket: socket}
	defer context.AfterFunc(ctx, s.end)()
	conn, err := amqp.DialConfig(url, amqp.Config{TLSClientConfig: config.Clone(), Dial: func(string, string) (net.Conn, error) { return socket, nil }})
	if err == nil {
		s.channel, err = conn.Channel()
	}
	if err == nil {
		err = s.channel.Confirm(false)
	}
	if err != nil {
		s.end()
		return nil, err
	}
	s.returned = s.channel.NotifyReturn(make(chan amqp.Return, 1))
	return s, nil
}

var errNoQueue = errors.New("the node returned the message, because it found no queue")

// enqueue publishes a mandatory message: RabbitMQ also confirms one that reached no queue, but returns it first. After a nack, the
// message may be in the queue all the same.
func (s *rabbitSession) enqueue(ctx context.Context, op *load.Operation) error {
	confirm, err := s.channel.PublishWithDeferredConfirm("", rabbitQueue, true, false, amqp.Publishing{DeliveryMode: amqp.Persistent, Body: []byte(op.Input)})
	if err != nil {
		return err
	}
	switch confirmed, err := confirm.WaitContext(ctx); {
	case err != nil:
		return err
	case len(s.returned) > 0:
		return errNoQueue
	case !confirmed:
		return errors.New("the message was not confirmed")
	}
	return nil
}

func (s *rabbitSession) dequeue(op *load.Operation) error {
	m, found, err := s.channel.Get(rabbitQueue, false)
	if err != nil {
		return driver.NotApplied(err)
	}
	if !found {
		return nil
	}
	op.Output, op.Replayed = string(m.Body), m.Redelivered
	return m.Ack(false)
}
