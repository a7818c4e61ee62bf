package watch

import (
	"net/http"
	"strings"
)

const switchingProtocols = "101"

func asksForWebSocket(head *http.Request) bool {
	return strings.EqualFold(head.Header.Get("Upgrade"), "websocket")
}

// isControlFrame reports whether a segment is one whole close, ping or pong of RFC 6455. These carry nothing of the application.
func isControlFrame(data []byte, byCaller bool) bool {
	const closing, pong, masked, maskSize, longest = 0x88, 0x8a, 0x80, 4, 125
	if len(data) < 2 || data[0] < closing || data[0] > pong {
		return false
	}
	size := int(data[1] &^ masked)
	head := 2
	if byCaller {
		head += maskSize
	}
	isMasked := data[1]&masked != 0
	return isMasked == byCaller && size <= longest && len(data) == head+size
}
