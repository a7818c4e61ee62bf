package http2

import (
	"bytes"
	"strings"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"whitewater/internal/network/request"
)

// Refusal is what a server does that shuts down or sheds load: it answers with an error, and accepts no further stream.
// A caller may repeat the streams that a GOAWAY leaves out, so the real server must have none of them (RFC 9113, 8.7).
func (p *parser) Refusal(of request.Pending, action request.Action) request.Refusal {
	if !action.Is(request.Refuse, request.Throttle) {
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
		block := encode(errorFields(action, c.grpc))
		_ = framer.WriteHeaders(http2.HeadersFrameParam{StreamID: stream, BlockFragment: block, EndStream: true, EndHeaders: true})
		_ = framer.WriteGoAway(max(stream, p.lastPassed()), http2.ErrCodeNo, nil)
		return request.Refusal{Reply: frames.String()}
	}
	return request.Refusal{}
}

func (p *parser) noteOpened(stream uint32) {
	p.older = p.lastPassed()
	p.newest = max(p.newest, stream)
	p.newestIn = p.requests.Segment
}

// lastPassed returns the last stream that the server may have without the present segment.
func (p *parser) lastPassed() uint32 {
	if p.newestIn == p.requests.Segment {
		return p.older
	}
	return p.newest
}

func errorFields(action request.Action, grpc bool) [][2]string {
	switch {
	case grpc && action == request.Throttle:
		return [][2]string{{":status", "200"}, {"content-type", "application/grpc"}, {"grpc-status", "8"}, {"grpc-message", "too many requests"}}
	case grpc:
		return [][2]string{{":status", "200"}, {"content-type", "application/grpc"}, {"grpc-status", "14"}, {"grpc-message", "the server is shutting down"}}
	case action == request.Throttle:
		return [][2]string{{":status", "429"}, {"retry-after", "1"}}
	}
	return [][2]string{{":status", "503"}}
}

// encode returns headers that do not depend on the table which the real server has built.
func encode(fields [][2]string) []byte {
	var block bytes.Buffer
	encoder := hpack.NewEncoder(&block)
	for _, f := range fields {
		_ = encoder.WriteField(hpack.HeaderField{Name: f[0], Value: f[1], Sensitive: true})
	}
	return block.Bytes()
}
