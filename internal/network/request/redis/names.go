package redis

import (
	"crypto/sha1"
	"fmt"
	"strings"

	"whitewater/internal/network/request"
)

func isCommand(word string) bool {
	for i, c := range []byte(word) {
		if letter := 'a' <= c|' ' && c|' ' <= 'z'; !letter && (i == 0 || c != '.' && c != '_' && c != '-') {
			return false
		}
	}
	return word != "" && len(word) <= 32
}

// nameOf returns the name of a request by its first two words; "" if the first is no command. Of a key, only the prefix counts.
func nameOf(command, next string) string {
	if !isCommand(command) {
		return ""
	}
	switch command = strings.ToUpper(command); command {
	case "ACL", "CLIENT", "CLUSTER", "COMMAND", "CONFIG", "FUNCTION", "MEMORY", "OBJECT", "PUBSUB", "SCRIPT", "SENTINEL", "XGROUP", "XINFO":
		if isCommand(next) {
			return command + " " + strings.ToUpper(next)
		}
	case "EVAL", "EVAL_RO": // a script is known by its digest, as in Redis
		return fmt.Sprintf("%s %.3x", command, sha1.Sum([]byte(next)))
	case "EVALSHA", "EVALSHA_RO":
		return fmt.Sprintf("%s %.6s", command, next)
	case "AUTH", "ECHO", "HELLO", "MIGRATE", "PING":
	default:
		if prefix, _, found := strings.Cut(next, ":"); found {
			return command + " " + request.Word(prefix) + ":" + request.Value
		}
	}
	return command
}

// worksWhileLoading reports whether Redis never answers a command with -LOADING.
func worksWhileLoading(command string) bool {
	switch strings.ToUpper(command) {
	case "ACL", "AUTH", "CLIENT", "COMMAND", "CONFIG", "DISCARD", "ECHO", "EXEC", "HELLO", "INFO", "MONITOR", "MULTI", "PSUBSCRIBE", "PUBLISH", "PUBSUB",
		"PUNSUBSCRIBE", "QUIT", "REPLCONF", "RESET", "ROLE", "SELECT", "SENTINEL", "SUBSCRIBE", "TIME", "UNSUBSCRIBE", "UNWATCH", "WATCH":
		return true
	}
	return false
}
