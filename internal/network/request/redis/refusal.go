package redis

import "whitewater/internal/network/request"

// Refusal is what a Redis says that has just started, and then ends again. A restart ends all connections, so one that it has served is
// closed first. There it has no error that every client must expect: BUSY needs a slow script, OOM a limit, and READONLY a failover.
func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	if action != request.Refuse {
		return request.Refusal{}
	}
	if p.hasLoaded {
		return request.Refusal{Restarts: true}
	}
	if len(p.queue) == 0 || p.queue[0].Pending != of || worksWhileLoading(p.queue[0].command) {
		return request.Refusal{}
	}
	return request.Refusal{Reply: "-LOADING Redis is loading the dataset in memory\r\n"}
}

// showsLoaded reports whether a reply may have told the caller that Redis has loaded its data. Any reply to INFO counts, because only
// its beginning is read.
func showsLoaded(command, status string) bool {
	if status == "LOADING" || status == "NOAUTH" {
		return false
	}
	return command == "INFO" || !worksWhileLoading(command)
}

// worksWhileLoading reports whether some version of Redis serves a command even then.
func worksWhileLoading(command string) bool {
	switch command {
	case "ACL", "ASKING", "AUTH", "CLIENT", "CLUSTER", "COMMAND", "CONFIG", "DEBUG", "DISCARD", "ECHO", "EXEC", "HELLO", "INFO", "LASTSAVE",
		"LATENCY", "MONITOR", "MULTI", "PSUBSCRIBE", "PUBLISH", "PUBSUB", "PUNSUBSCRIBE", "QUIT", "READONLY", "READWRITE", "REPLCONF", "RESET",
		"ROLE", "SELECT", "SENTINEL", "SHUTDOWN", "SLOWLOG", "SPUBLISH", "SSUBSCRIBE", "SUBSCRIBE", "SUNSUBSCRIBE", "TIME", "UNSUBSCRIBE",
		"UNWATCH", "WATCH":
		return true
	}
	return false
}
