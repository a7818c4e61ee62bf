package web

import (
	"compress/gzip"
	"compress/zlib"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// MaxRedirects is how often a request follows redirects within one node.
const MaxRedirects = 5

// Transport returns a transport that speaks HTTP/1.1 and uses no proxy, whatever the environment says. config may be nil. Read its
// responses with [Content].
func Transport(config *tls.Config) *http.Transport {
	t := &http.Transport{TLSClientConfig: config.Clone(), DisableCompression: true, Protocols: new(http.Protocols)}
	t.Protocols.SetHTTP1(true)
	return t
}

// SetHeaders adds headers to a request. net/http would ignore Host among them.
func SetHeaders(r *http.Request, headers map[string]string) {
	for name, value := range headers {
		if strings.EqualFold(name, "Host") {
			r.Host = value
		} else {
			r.Header.Set(name, value)
		}
	}
}

// SameOrigin reports whether two URLs lead to the same server.
func SameOrigin(a, b *url.URL) bool {
	return a.Scheme == b.Scheme && strings.EqualFold(a.Host, b.Host)
}

// StayAtNode is an [http.Client.CheckRedirect] for questions about one node: another node would answer for itself.
func StayAtNode(next *http.Request, via []*http.Request) error {
	if len(via) > MaxRedirects || !SameOrigin(next.URL, via[0].URL) {
		return http.ErrUseLastResponse
	}
	return nil
}

// Content returns the body of a response without its content codings. A server may use any, unless the request has Accept-Encoding.
func Content(r *http.Response) (io.Reader, error) {
	var content io.Reader = r.Body
	codings := strings.Split(strings.Join(r.Header.Values("Content-Encoding"), ","), ",")
	for _, coding := range slices.Backward(codings) {
		if r.Body == http.NoBody {
			break
		}
		var err error
		switch strings.ToLower(strings.TrimSpace(coding)) {
		case "", "identity":
		case "gzip", "x-gzip":
			content, err = gzip.NewReader(content)
		case "deflate":
			content, err = zlib.NewReader(content)
		default:
			err = errors.New("only gzip and deflate can be read")
		}
		if err != nil {
			return nil, fmt.Errorf("content coding %s: %w", strings.TrimSpace(coding), err)
		}
	}
	return content, nil
}

// Read returns the [Content] of a response, and closes its body. More than "most" bytes are an error.
func Read(r *http.Response, most int) ([]byte, error) {
	var body []byte
	content, err := Content(r)
	if err == nil {
		body, err = io.ReadAll(io.LimitReader(content, int64(most)+1))
	}
	if err == nil && len(body) > most {
		err = fmt.Errorf("the response has more than %d bytes", most)
	}
	return body, errors.Join(err, r.Body.Close())
}

// EndsWithConnection reports whether only the end of the connection marks the end of a body. The body of a server that died while it
// wrote then looks complete.
func EndsWithConnection(r *http.Response) bool {
	return r.Body != http.NoBody && r.ContentLength < 0 && len(r.TransferEncoding) == 0
}
