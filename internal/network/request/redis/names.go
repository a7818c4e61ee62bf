package redis

import (
	"crypto/sha1"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/network/request"
)

// namingWords is how many words of a request can matter to its name.
const namingWords = 16

// words are the first words of a request. The command is in capitals.
type words []string

// at returns "" after the last word.
func (w words) at(i int) string {
	if i >= len(w) {
		return ""
	}
	return w[i]
}

func isCommand(word string) bool {
	for i, c := range []byte(word) {
		if letter := 'a' <= c|' ' && c|' ' <= 'z'; !letter && (i == 0 || (c != '.' && c != '_' && c != '-')) {
			return false
		}
	}
	return word != "" && len(word) <= 32
}

// name is the name of a request, and the one that it had when only the prefix of a key counted.
type name struct{ present, former string }

func (w words) name() name {
	action := w.action()
	n := name{present: action, former: action}
	if prefix, _, found := strings.Cut(w.at(1), ":"); found && w.hadPrefix() {
		n.former += " " + request.PlainWord(prefix) + ":" + request.Value
	}
	if w[0] == "FCALL" || w[0] == "FCALL_RO" {
		n.present += " " + functionName(w.at(1))
	}
	if keys := w.keys(); len(keys) > 0 {
		names := make([]string, len(keys))
		for i, key := range keys {
			names[i] = keyName(key)
		}
		n.present += " " + slices.Min(names)
	}
	return n
}

// action returns the command with its subcommand or its script. A script is known by its digest, as in Redis.
func (w words) action() string {
	switch command := w[0]; {
	case w.hasSubcommands() && isCommand(w.at(1)):
		return command + " " + strings.ToUpper(w[1])
	case command == "EVAL", command == "EVAL_RO":
		return fmt.Sprintf("%s %.3x", command, sha1.Sum([]byte(w.at(1))))
	case command == "EVALSHA", command == "EVALSHA_RO":
		return fmt.Sprintf("%s %.6s", command, w.at(1))
	default:
		return command
	}
}

// byDigest returns the name that a request with the text of a script has once Redis knows that script; "" for other requests.
func byDigest(name string) string {
	before, after, _ := strings.Cut(name, "EVAL")
	isCommand := before == "" || before == "EXEC after "
	hasText := strings.HasPrefix(after, " ") || strings.HasPrefix(after, "_RO ")
	if !isCommand || !hasText {
		return ""
	}
	return before + "EVALSHA" + after
}

func (w words) hasSubcommands() bool {
	switch w[0] {
	case "ACL", "CLIENT", "CLUSTER", "COMMAND", "CONFIG", "FUNCTION", "MEMORY", "OBJECT", "PUBSUB", "SCRIPT", "SENTINEL", "XGROUP", "XINFO":
		return true
	}
	return false
}

// hadPrefix reports whether the former name took the second word for a key.
func (w words) hadPrefix() bool {
	switch w[0] {
	case "EVAL", "EVAL_RO", "EVALSHA", "EVALSHA_RO", "AUTH", "ECHO", "HELLO", "MIGRATE", "PING":
		return false
	}
	return !w.hasSubcommands()
}

// keys returns the first key or channel. Of a command that waits at several keys it returns all, because workers shuffle them.
func (w words) keys() []string {
	switch w[0] {
	case "AUTH", "BGSAVE", "DEBUG", "ECHO", "FAILOVER", "FLUSHALL", "FLUSHDB", "HELLO", "INFO", "LATENCY", "LOLWUT", "MIGRATE", "MODULE", "PING",
		"PSYNC", "REPLCONF", "REPLICAOF", "SCAN", "SELECT", "SHUTDOWN", "SLAVEOF", "SLOWLOG", "SWAPDB", "WAIT", "WAITAOF":
		return nil
	case "EVAL", "EVAL_RO", "EVALSHA", "EVALSHA_RO", "FCALL", "FCALL_RO":
		return w.some(3, min(1, w.number(2)))
	case "BLMPOP", "BZMPOP":
		return w.some(3, w.number(2))
	case "LMPOP", "ZMPOP":
		return w.some(2, w.number(1))
	case "BLPOP", "BRPOP", "BZPOPMIN", "BZPOPMAX":
		return w.some(1, len(w)-2)
	case "BITOP", "OBJECT", "XGROUP", "XINFO", "SINTERCARD", "ZDIFF", "ZINTER", "ZINTERCARD", "ZUNION":
		return w.some(2, 1)
	case "XREAD":
		return w.streamAfter(1)
	case "XREADGROUP": // a group or a consumer may be called "streams"
		return w.streamAfter(4)
	}
	if w.hasSubcommands() {
		return nil
	}
	return w.some(1, 1)
}

func (w words) some(first, count int) []string {
	rest := w[min(first, len(w)):]
	return rest[:min(max(count, 0), len(rest))]
}

// number returns 0 for a word that is none.
func (w words) number(i int) int {
	n, _ := strconv.Atoi(w.at(i))
	return n
}

func (w words) streamAfter(first int) []string {
	for i := first; i < len(w); i++ {
		if strings.EqualFold(w[i], "STREAMS") {
			return w.some(i+1, 1)
		}
	}
	return nil
}

// keyName returns a key without its values, as in bull:mail:{}. A word keeps the braces that choose its slot in a cluster.
func keyName(key string) string {
	const deepest = 6
	if key == "" {
		return request.Value
	}
	parts := strings.SplitN(key, ":", deepest)
	for i, part := range parts {
		if request.Word(strings.Trim(part, "{}")) == request.Value {
			parts[i] = request.Value
		}
	}
	return strings.Join(parts, ":")
}

// functionName takes the name of a function for a word of the program, even if it has digits.
func functionName(text string) string {
	const longest = 64
	isOfName := func(c rune) bool { return c == '_' || ('0' <= c && c <= '9') || ('a' <= c|' ' && c|' ' <= 'z') }
	if text == "" || len(text) > longest || strings.TrimFunc(text, isOfName) != "" {
		return request.Value
	}
	return text
}
