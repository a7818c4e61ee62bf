package http1

import (
	"io"
	"net/http"

	"whitewater/internal/network/request"
)

// cuttable returns the body of a reply, and tells its request where it can be cut. A body that only the end of its connection ends is never
// cut, because no caller could notice that.
func cuttable(r *http.Response, s *request.Stream, of request.Pending) io.Reader {
	of.HasBody(s.Position(), s.Position())
	hasEnd := r.ContentLength >= 0 || len(r.TransferEncoding) > 0
	if r.Body == http.NoBody || !hasEnd {
		return r.Body
	}
	return body{from: r.Body, stream: s, of: of}
}

// body tells a request where the data of its reply is.
type body struct {
	from   io.Reader
	stream *request.Stream
	of     request.Pending
}

// Read goes by the position before the data, because the reader of chunks may pass the end of the body too.
func (b body) Read(into []byte) (int, error) {
	start := b.stream.Position()
	n, err := b.from.Read(into)
	b.of.HasBody(start, start+int64(n))
	return n, err
}
