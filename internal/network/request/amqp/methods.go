package amqp

import (
	"strings"

	"whitewater/internal/network/request"
)

// method is the number of a class, and that of a method in it.
type method uint32

const (
	connection method = 10 << 16
	channels   method = 20 << 16
	exchange   method = 40 << 16
	queue      method = 50 << 16
	basic      method = 60 << 16
	confirm    method = 85 << 16
	tx         method = 90 << 16

	connectionOpenOK  = connection | 41
	connectionClose   = connection | 50
	connectionCloseOK = connection | 51
	connectionBlocked = connection | 60
	channelOpen       = channels | 10
	channelClose      = channels | 40
	channelCloseOK    = channels | 41
	exchangeUnbind    = exchange | 40
	basicConsume      = basic | 20
	basicConsumeOK    = basic | 21
	basicCancel       = basic | 30
	basicCancelOK     = basic | 31
	basicPublish      = basic | 40
	basicReturn       = basic | 50
	basicDeliver      = basic | 60
	basicGet          = basic | 70
	basicGetOK        = basic | 71
	basicGetEmpty     = basic | 72
	basicAck          = basic | 80
	basicReject       = basic | 90
	basicNack         = basic | 120
	confirmSelect     = confirm | 10
)

// reply returns the method that answers a request.
func (m method) reply() method {
	if m == exchangeUnbind {
		return exchange | 51
	}
	return m + 1
}

// layout describes a request that has a reply. If it has texts, it begins with a reserved number, and the first text is its subject.
type layout struct {
	name   string
	texts  int    // before its flags
	noWait uint64 // the flag that asks for no reply
}

var layouts = map[method]layout{
	connectionClose: {name: "connection.close"},
	connection | 70: {name: "connection.update-secret"},
	channelOpen:     {name: "channel.open"},
	channels | 20:   {name: "channel.flow"},
	channelClose:    {name: "channel.close"},
	exchange | 10:   {"exchange.declare", 2, 1 << 4},
	exchange | 20:   {"exchange.delete", 1, 1 << 1},
	exchange | 30:   {"exchange.bind", 3, 1},
	exchangeUnbind:  {"exchange.unbind", 3, 1},
	queue | 10:      {"queue.declare", 1, 1 << 4},
	queue | 20:      {"queue.bind", 3, 1},
	queue | 30:      {"queue.purge", 1, 1},
	queue | 40:      {"queue.delete", 1, 1 << 2},
	queue | 50:      {"queue.unbind", 1, 0},
	basic | 10:      {name: "basic.qos"},
	basicConsume:    {"basic.consume", 2, 1 << 3},
	basicCancel:     {name: "basic.cancel", noWait: 1},
	basicGet:        {"basic.get", 1, 0},
	basic | 110:     {name: "basic.recover"},
	confirmSelect:   {name: "confirm.select", noWait: 1},
	tx | 10:         {name: "tx.select"},
	tx | 20:         {name: "tx.commit"},
	tx | 30:         {name: "tx.rollback"},
}

// The endings of names. They let a name tell who waits for what, and whether a message leaves its queue.
const (
	confirmed = " (confirmed)"
	noWait    = " (no wait)"
	byServer  = " (by server)"
	noAck     = " (no ack)"
	requeue   = " (requeue)"
)

// The flags that give a name an ending, apart from those in [layouts].
const (
	consumeNoAck  = 1 << 1
	nackRequeue   = 1 << 1
	rejectRequeue = 1
)

// named returns the name of a request with a subject, which may be empty.
func named(verb, subject string) string { return strings.TrimSpace(verb + " " + subject) }

// general returns the name of a queue or an exchange, or a routing key, without its values.
func general(name string) string {
	const generated, mostWords = "amq.gen-", 8
	if strings.HasPrefix(name, generated) {
		return generated + request.Value
	}
	var words []string
	for _, part := range strings.SplitN(name, ".", mostWords) {
		word := request.Word(part)
		followsValue := len(words) > 0 && words[len(words)-1] == request.Value
		if word != request.Value || !followsValue {
			words = append(words, word)
		}
	}
	return strings.Join(words, ".")
}

// route reads an exchange and a routing key. With the default exchange, the key is the name of a queue.
func (f *fields) route() string {
	to := general(f.text())
	key := general(f.text())
	if to == "" {
		return key
	}
	return to + "/" + key
}
