package amqp

import (
	"strings"

	"whitewater/internal/network/request"
)

// nacked is the status of a message for which the broker takes no responsibility. Other errors have the number of their reply code.
const nacked = "nack"

func (Protocol) Purpose(name string) request.Purpose {
	p := request.Purpose{OneWay: strings.HasSuffix(name, noWait), ByServer: strings.HasSuffix(name, byServer), HasHeartbeat: true}
	verb, _, _ := strings.Cut(name, " ")
	switch verb {
	case "basic.publish":
		p.MayWrite = true
		p.OneWay = !strings.HasSuffix(name, confirmed)
	case "basic.deliver": // the machine of a consumer that hangs takes it too, so the work shows only in the ack
		p.MayWrite = strings.HasSuffix(name, noAck)
		p.Removes = p.MayWrite
		p.ByServer = true
	case "basic.return":
		p.ByServer = true
	case "basic.ack", "basic.nack", "basic.reject":
		p.MayWrite = !strings.HasSuffix(name, requeue)
		p.Removes = p.MayWrite
		p.OneWay = true
	case "basic.get", "queue.purge", "queue.delete", "exchange.delete":
		p.MayWrite = true
		p.Removes = true
	case "basic.recover", "queue.unbind", "exchange.unbind":
		p.MayWrite = true
	case "tx.commit":
		p.MayWrite = true
		p.Commits = true
	default:
		p.Prepares = true
		p.LogsIn = verb == "login"
		p.Begins = verb == "tx.select" || verb == "tx.rollback"
		p.Aborts = verb == "tx.rollback"
		p.Greets = !p.Begins
	}
	return p
}

func (Protocol) Meaning(status string) request.Meaning {
	switch status {
	case "320", "506", "541", nacked: // CONNECTION_FORCED, RESOURCE_ERROR, INTERNAL_ERROR
		return request.Unavailable
	case "403", "530": // ACCESS_REFUSED, NOT_ALLOWED
		return request.Denied
	case "405": // RESOURCE_LOCKED
		return request.Exists
	case "312", "404", request.Empty: // NO_ROUTE, NOT_FOUND
		return request.Missing
	}
	return request.Answered
}
