package http2

import (
	"bytes"
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"whitewater/internal/network/request"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "http2" }

func (Protocol) IsShared() bool { return true }

func (Protocol) Begins(first []byte, byCaller bool) bool {
	if byCaller {
		return bytes.HasPrefix(first, []byte("PRI *"))
	}
	h, err := http2.ReadFrameHeader(bytes.NewReader(first)) // a server of gRPC speaks first
	return err == nil && h.Type == http2.FrameSettings && h.Flags == 0 && h.StreamID == 0
}

func (Protocol) NewParser(asker request.Asker) request.Parser {
	return &parser{asker: asker, open: map[uint32]*call{}}
}

type parser struct {
	asker   request.Asker
	open    map[uint32]*call // by stream
	greeted bool             // the server has sent its first frame
}

type call struct {
	request.Pending
	outcome request.Outcome
	status  string
	grpc    bool
}

var grpcMethod = regexp.MustCompile(`^/[\w.]+/\w+$`)

func (p *parser) ReadRequests(s *request.Stream) error {
	if preface, err := s.Head(len(http2.ClientPreface), request.MaxHead); string(preface) != http2.ClientPreface {
		return cmp.Or(err, request.ErrOpaque)
	}
	return readFrames(s, func(h http2.FrameHeader, fields map[string]string, data []byte) {
		if h.Type == http2.FrameRSTStream {
			p.end(h.StreamID, request.Abandoned)
		} else if method, path := fields[":method"], fields[":path"]; method != "" {
			name, grpc := request.OfHTTP(method, path), strings.HasPrefix(fields["content-type"], "application/grpc")
			if grpc && grpcMethod.MatchString(path) {
				name = path[1:]
			}
			p.open[h.StreamID] = &call{Pending: p.asker.Ask(name), outcome: request.Error, grpc: grpc}
			p.open[h.StreamID].Targets(path, request.HasIdempotencyKey(fields))
		} else if c := p.open[h.StreamID]; c != nil {
			c.Carries(data)
		}
	})
}

func (p *parser) ReadReplies(s *request.Stream) error {
	return readFrames(s, func(h http2.FrameHeader, fields map[string]string, data []byte) {
		c := p.open[h.StreamID]
		if p.greeted = true; c == nil {
			return
		}
		c.Returns(data)
		if h.Type == http2.FrameData || h.Type == http2.FrameHeaders && !c.grpc { // gRPC may send its headers before it does the work
			c.Begin()
		}
		if code, _ := strconv.Atoi(fields["grpc-status"]); code != 0 {
			c.outcome, c.status = request.Error, "grpc "+strconv.Itoa(code)
		} else if code, _ := strconv.Atoi(fields[":status"]); code != 0 {
			c.outcome, c.status = request.OutcomeOfHTTP(code), strconv.Itoa(code)
		}
		if h.Type == http2.FrameRSTStream {
			p.end(h.StreamID, request.Closed)
		} else if (h.Type == http2.FrameData || h.Type == http2.FrameHeaders) && h.Flags.Has(http2.FlagDataEndStream) {
			p.end(h.StreamID, c.outcome)
		}
	})
}

func (p *parser) end(stream uint32, outcome request.Outcome) {
	if c := p.open[stream]; c != nil {
		c.End(outcome, c.status)
		delete(p.open, stream)
	}
}

// readFrames calls visit at the end of each frame. It keeps only headers, and the beginning of data.
func readFrames(s *request.Stream, visit func(h http2.FrameHeader, fields map[string]string, data []byte)) error {
	const firstTable = 4096
	framer := http2.NewFramer(nil, s)
	framer.ReadMetaHeaders, framer.MaxHeaderListSize = hpack.NewDecoder(firstTable, nil), request.MaxHead
	framer.ReadMetaHeaders.SetAllowedMaxDynamicTableSize(request.MaxHead)
	return s.Repeat(func(s *request.Stream) error {
		var fields map[string]string
		var data []byte
		framer.SetMaxReadFrameSize(math.MaxUint32)
		h, err := framer.ReadFrameHeader()
		switch {
		case err != nil:
		case h.Type == http2.FramePushPromise, h.Type == http2.FrameHeaders && h.Length > request.MaxHead:
			err = request.ErrOpaque
		case h.Type == http2.FrameHeaders:
			fields, err = readFields(framer, h)
		case h.Type == http2.FrameData:
			data, err = s.Head(int(h.Length), request.MaxScanned)
		default:
			_, err = s.Discard(int(h.Length))
		}
		if err == nil {
			visit(h, fields, data)
		}
		return err
	})
}

func readFields(framer *http2.Framer, h http2.FrameHeader) (map[string]string, error) {
	framer.SetMaxReadFrameSize(request.MaxHead) // of its continuations
	frame, err := framer.ReadFrameForHeader(h)
	if err != nil {
		return nil, err
	}
	fields := map[string]string{}
	for _, field := range frame.(*http2.MetaHeadersFrame).Fields {
		fields[field.Name] = field.Value
	}
	return fields, nil
}
