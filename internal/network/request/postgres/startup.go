package postgres

import (
	"encoding/binary"
	"regexp"
	"strings"
)

const (
	maxStartup = 10_000
	version    = 3
)

// The codes that stand in place of the version.
const (
	cancelQuery = 1234<<16 | 5678
	askForTLS   = 1234<<16 | 5679
	askForGSS   = 1234<<16 | 5680
)

// isStartup reports whether some bytes are a caller's first message, or its beginning.
func isStartup(first []byte) bool {
	const head, shortestCancel, longestCancel = 8, 16, 268
	if len(first) < head {
		return false
	}
	size := int(binary.BigEndian.Uint32(first))
	code := binary.BigEndian.Uint32(first[4:])
	switch {
	case code == askForTLS, code == askForGSS:
		return size == head && len(first) == size
	case code == cancelQuery:
		return size >= shortestCancel && size <= longestCancel && len(first) == size
	case code>>16 != version, size <= head, size > maxStartup:
		return false
	}
	return areParameters(string(first[head:min(size, len(first))]), size <= len(first))
}

var parameterName = regexp.MustCompile(`^[A-Za-z_][\w.-]*$`)

// areParameters reports whether a text has pairs of names and values. A whole list names a user, and ends with an empty name.
func areParameters(text string, isWhole bool) bool {
	if isWhole && !strings.HasSuffix(text, "\x00\x00") {
		return false
	}
	fields := strings.Split(text, "\x00")
	fields = fields[:len(fields)-1] // the last one is empty, or cut off
	if isWhole {
		fields = fields[:len(fields)-1]
	}
	hasUser := false
	for i := 0; i < len(fields); i += 2 {
		if !parameterName.MatchString(fields[i]) {
			return false
		}
		hasUser = hasUser || fields[i] == "user"
	}
	if isWhole {
		return hasUser && len(fields)%2 == 0
	}
	return len(fields) > 0
}
