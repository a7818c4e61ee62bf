package protocols

import (
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/amqp"
	"whitewater/internal/network/request/http1"
	"whitewater/internal/network/request/http2"
	"whitewater/internal/network/request/mysql"
	"whitewater/internal/network/request/postgres"
	"whitewater/internal/network/request/redis"
)

// All returns the protocols. A connection has the first that can begin with its bytes.
func All() []request.Protocol {
	return []request.Protocol{http2.Protocol{}, http1.Protocol{}, postgres.Protocol{}, mysql.Protocol{}, redis.Protocol{}, amqp.Protocol{}}
}

// named returns nil for a connection of turns.
func named(name string) request.Protocol {
	for _, p := range All() {
		if p.Name() == name {
			return p
		}
	}
	return nil
}

// Purpose tells what the requests of a kind are for. Any turn may write.
func Purpose(k request.Kind) request.Purpose {
	if p := named(k.Protocol); p != nil {
		return p.Purpose(k.Name)
	}
	return request.Purpose{MayWrite: k.Name != request.Connect}
}

// Meaning tells what the reply to a request says.
func Meaning(r request.Record) request.Meaning {
	if p := named(r.Protocol); p != nil {
		return p.Meaning(r.Status)
	}
	return request.Answered
}

// IsShared reports whether the callers of a protocol send requests without waiting for earlier replies, as a rule.
func IsShared(protocol string) bool {
	p := named(protocol)
	return p != nil && p.IsShared()
}
