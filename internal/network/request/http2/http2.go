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
	"whitewater/internal/network/request/httpname"
)

// Protocol implements [request.Protocol].
type Protocol struct{}

func (Protocol) Name() string { return "http2" }

func (Protocol) IsShared() bool { return true }

// HoldsLocks implements [request.Protocol].
func (Protocol) HoldsLocks() bool { return false }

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

	requests *request.Stream
	newest   uint32 // the stream that the caller has opened last
	newestIn int    // the segment that has opened it
	older    uint32 // the last stream of the segments before that
}

// call is a request without a reply.
type call struct {
	request.Pending
	namer   *httpname.Call // nil for a method of gRPC
	outcome request.Outcome
	status  string
	grpc    bool
}

var grpcMethod = regexp.MustCompile(`^/[\w.]+/\w+$`)

func (p *parser) ReadRequests(s *request.Stream) error {
	p.requests = s
	if preface, err := s.Head(len(http2.ClientPreface), request.MaxHead); string(preface) != http2.ClientPreface {
		return cmp.Or(err, request.ErrOpaque)
	}
	return readFrames(s, p.neededOf, p.takeRequestFrame)
}

// neededOf returns how many bytes of a caller's frame of data matter.
func (p *parser) neededOf(stream uint32) int {
	if c := p.open[stream]; c != nil && c.namer != nil && c.namer.NeedsBody() {
		return request.MaxHead
	}
	return request.MaxScanned
}

func (p *parser) takeRequestFrame(h http2.FrameHeader, fields map[string]string, data []byte) {
	if fields[":method"] != "" {
		p.noteOpened(h.StreamID)
		p.open[h.StreamID] = p.newCall(fields)
	}
	c := p.open[h.StreamID]
	switch {
	case c == nil:
	case h.Type == http2.FrameRSTStream:
		p.end(h.StreamID, request.Abandoned)
	case h.Type == http2.FrameData:
		c.Carries(data[:min(len(data), request.MaxScanned)])
		if c.namer != nil {
			_, _ = c.namer.Write(data)
		}
	}
}

func (p *parser) newCall(fields map[string]string) *call {
	target := fields[":path"]
	c := &call{outcome: request.Error, grpc: strings.HasPrefix(fields["content-type"], "application/grpc")}
	if c.grpc && grpcMethod.MatchString(target) {
		c.Pending = p.asker.Ask(target[1:])
	} else {
		c.namer = httpname.Ask(p.asker, headOf(fields))
		c.Pending = c.namer.Pending
	}
	c.Targets(target, request.HasIdempotencyKey(fields))
	return c
}

func headOf(fields map[string]string) httpname.Head {
	size, err := strconv.ParseInt(fields["content-length"], 10, 64)
	if err != nil {
		size = -1
	}
	return httpname.Head{Method: fields[":method"], Target: fields[":path"], ContentType: fields["content-type"], Size: size}
}

func (p *parser) ReadReplies(s *request.Stream) error {
	return readFrames(s, func(uint32) int { return request.MaxScanned }, p.takeReplyFrame)
}

func (p *parser) takeReplyFrame(h http2.FrameHeader, fields map[string]string, data []byte) {
	p.greeted = true
	c := p.open[h.StreamID]
	isOfReply := h.Type == http2.FrameData || h.Type == http2.FrameHeaders || h.Type == http2.FrameRSTStream
	isInterim := strings.HasPrefix(fields[":status"], "1")
	if c == nil || !isOfReply || isInterim {
		return
	}
	c.Returns(data)
	if h.Type == http2.FrameData || (h.Type == http2.FrameHeaders && !c.grpc) { // gRPC may send its headers before it does the work
		c.Begin()
	}
	if code, _ := strconv.Atoi(fields["grpc-status"]); code != 0 {
		c.outcome, c.status = request.Error, "grpc "+strconv.Itoa(code)
	} else if code, _ := strconv.Atoi(fields[":status"]); code != 0 {
		c.outcome, c.status = request.OutcomeOfHTTP(code), strconv.Itoa(code)
	}
	if h.Type == http2.FrameRSTStream {
		p.end(h.StreamID, request.Closed)
	} else if endsStream(h) {
		p.end(h.StreamID, c.outcome)
	}
}

func endsStream(h http2.FrameHeader) bool {
	return (h.Type == http2.FrameData || h.Type == http2.FrameHeaders) && h.Flags.Has(http2.FlagDataEndStream)
}

func (p *parser) end(stream uint32, outcome request.Outcome) {
	if c := p.open[stream]; c != nil {
		c.End(outcome, c.status)
		delete(p.open, stream)
	}
}

// readFrames calls visit at the end of each frame. It keeps only headers, and as much of data as a stream needs.
func readFrames(s *request.Stream, needed func(stream uint32) int, visit func(h http2.FrameHeader, fields map[string]string, data []byte)) error {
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
			data, err = readData(s, h, needed(h.StreamID))
		default:
			_, err = s.Discard(int(h.Length))
		}
		if err == nil {
			visit(h, fields, data)
		}
		return err
	})
}

// readData returns the beginning of a frame's data, without its padding.
func readData(s *request.Stream, h http2.FrameHeader, keep int) ([]byte, error) {
	if !h.Flags.Has(http2.FlagDataPadded) {
		return s.Head(int(h.Length), keep)
	}
	padding, err := s.ReadByte()
	if err != nil {
		return nil, err
	}
	size := int(h.Length) - 1
	if int(padding) > size {
		return nil, request.ErrOpaque
	}
	return s.Head(size, min(keep, size-int(padding)))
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
