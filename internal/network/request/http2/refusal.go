package http2

import (
	"bytes"
	"strings"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"whitewater/internal/network/request"
)

// Refusal is what a server does that shuts down: it answers with 503 or with UNAVAILABLE, and accepts no later stream.
func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	if action != request.Refuse {
		return request.Refusal{}
	}
	for stream, c := range p.open {
		if c.Pending != of {
			continue
		}
		var frames strings.Builder // no write to it fails
		framer := http2.NewFramer(&frames, nil)
		if !p.greeted {
			_ = framer.WriteSettings()
		}
		_ = framer.WriteHeaders(http2.HeadersFrameParam{StreamID: stream, BlockFragment: unavailable(c.grpc), EndStream: true, EndHeaders: true})
		_ = framer.WriteGoAway(stream, http2.ErrCodeNo, nil)
		return request.Refusal{Reply: frames.String()}
	}
	return request.Refusal{}
}

// unavailable returns headers that do not depend on the table which the real server has built.
func unavailable(grpc bool) []byte {
	fields := [][2]string{{":status", "503"}}
	if grpc {
		fields = [][2]string{{":status", "200"}, {"content-type", "application/grpc"}, {"grpc-status", "14"}, {"grpc-message", "the server is shutting down"}}
	}
	var block bytes.Buffer
	encoder := hpack.NewEncoder(&block)
	for _, f := range fields {
		_ = encoder.WriteField(hpack.HeaderField{Name: f[0], Value: f[1], Sensitive: true})
	}
	return block.Bytes()
}
