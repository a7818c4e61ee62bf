package chaos

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// toxiproxyVersion is the version of Toxiproxy whose API the server implements.
const toxiproxyVersion = "2.12.0"

// requestIDHeader is set on the responses of the built-in routes, as in Toxiproxy.
const requestIDHeader = "X-Toxiproxy-Request-Id"

// api is the control API of a Server over HTTP.
type api struct {
	server    *Server
	http      *http.Server
	heartbeat time.Duration // time without events after which an event stream sends a comment
}

func newAPI(s *Server) *api {
	a := &api{server: s, heartbeat: eventHeartbeat}
	a.http = &http.Server{
		Handler:           a.handler(),
		MaxHeaderBytes:    32 << 10, // limits the memory that a request can use before its token is checked
		ReadHeaderTimeout: 5 * time.Second,
		ReadTimeout:       15 * time.Second,
		WriteTimeout:      30 * time.Second,
		IdleTimeout:       2 * time.Minute, // longer than clients keep a connection, so that the client closes it
		ErrorLog:          slog.NewLogLogger(s.log.Handler(), slog.LevelDebug),
	}
	return a
}

// apiResponse is an HTTP status and a body, which can be nil.
type apiResponse struct {
	status int
	body   any
}

// verbatim is a body that is sent unchanged.
type verbatim struct{ contentType, text string }

// methods are the handlers of one path, by HTTP method.
type methods map[string]func(r *http.Request) (apiResponse, error)

func (a *api) handler() http.Handler {
	mux := http.NewServeMux()
	for path, m := range a.routes() {
		mux.Handle(path, a.route(m))
	}
	mux.Handle("/metrics", a.metrics())
	mux.Handle("/events", a.events())
	for path, h := range a.server.opts.Handlers {
		mux.Handle(path, h)
	}
	mux.HandleFunc("/", http.NotFound)
	return a.guard(mux)
}

// route answers the requests for one path. Other methods get 405 with an empty body.
func (a *api) route(m methods) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handle, ok := m[r.Method]
		if !ok {
			w.WriteHeader(http.StatusMethodNotAllowed)
			return
		}
		w.Header().Set(requestIDHeader, rand.Text())
		result, err := handle(r)
		if err != nil {
			a.fail(w, err)
			return
		}
		a.respond(w, result)
	})
}

func (a *api) respond(w http.ResponseWriter, result apiResponse) {
	if result.body == nil {
		w.WriteHeader(result.status)
		return
	}
	contentType, text := "application/json", []byte(nil)
	if v, ok := result.body.(verbatim); ok {
		contentType, text = v.contentType, []byte(v.text)
	} else {
		var err error
		if text, err = encode(result.body); err != nil {
			a.fail(w, err)
			return
		}
	}
	w.Header().Set("Content-Type", contentType)
	w.WriteHeader(result.status)
	if _, err := w.Write(text); err != nil {
		a.server.log.Debug("control API: write", "err", err)
	}
}

// fail answers with an error, as text/plain like Toxiproxy.
func (a *api) fail(w http.ResponseWriter, err error) {
	e := statusOf(err)
	text, err := encode(e)
	if err != nil {
		text = []byte(e.Text)
	}
	http.Error(w, string(text), e.Status)
}

// guard rejects requests from browsers and requests without the token. It also limits the size of bodies and counts requests.
func (a *api) guard(next http.Handler) http.Handler {
	crossOrigin := http.NewCrossOriginProtection()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		counted := &statusWriter{ResponseWriter: w, status: http.StatusOK}
		defer func() {
			a.server.metrics.apiRequests.WithLabelValues(fmt.Sprintf("%dxx", max(2, counted.status/100))).Inc()
		}()
		switch {
		case strings.HasPrefix(r.UserAgent(), "Mozilla/"):
			counted.Header().Set(requestIDHeader, rand.Text())
			http.Error(counted, "User agent not allowed", http.StatusForbidden)
		case r.Header.Get("Origin") != "", crossOrigin.Check(r) != nil: // the proxy has no pages, so every origin is foreign
			http.Error(counted, "cross-origin request not allowed", http.StatusForbidden)
		case !a.server.opts.Token.Allows(r):
			counted.Header().Set("WWW-Authenticate", "Bearer")
			a.fail(counted, ErrUnauthorized)
		default:
			r.Body = http.MaxBytesReader(counted, r.Body, int64(a.server.opts.Limits.MaxBodyBytes))
			next.ServeHTTP(counted, r)
		}
	})
}

type statusWriter struct {
	http.ResponseWriter
	status int
}

// WriteHeader implements http.ResponseWriter.
func (w *statusWriter) WriteHeader(status int) {
	w.status = status
	w.ResponseWriter.WriteHeader(status)
}

// Unwrap gives an http.ResponseController access to the connection.
func (w *statusWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// readBody returns the first JSON value of the body, and nil for an empty body. In strict mode, nothing may follow the value.
func readBody(r *http.Request, s strictness) (json.RawMessage, error) {
	d := json.NewDecoder(r.Body)
	var text json.RawMessage
	err := d.Decode(&text)
	if tooLarge, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return nil, &Error{Text: fmt.Sprintf("request body over %d bytes", tooLarge.Limit), Status: http.StatusRequestEntityTooLarge}
	}
	if errors.Is(err, io.EOF) {
		return nil, nil
	}
	if err != nil {
		return nil, ErrBadBody.more(": %v", err)
	}
	if s == lenient {
		return text, nil
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return nil, ErrBadBody.more(": there is more after the first JSON value: send one request for each, or a batch")
	}
	return text, nil
}

// readInto decodes a required body into v.
func readInto(r *http.Request, v any, s strictness) error {
	text, err := readBody(r, s)
	if err != nil {
		return err
	}
	if err := decode(text, v, s); err != nil {
		return badBody(err)
	}
	return nil
}

// badBody converts a decoding error to ErrBadBody. If err is nil or already an *Error, it is returned unchanged.
func badBody(err error) error {
	if _, ok := errors.AsType[*Error](err); ok || err == nil {
		return err
	}
	return ErrBadBody.more(": %v", err)
}

// metrics is /metrics, with promhttp's filter ?name[]=.
func (a *api) metrics() http.Handler {
	h := promhttp.HandlerFor(a.server.registry, promhttp.HandlerOpts{})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			w.WriteHeader(http.StatusMethodNotAllowed)
			return
		}
		w.Header().Set(requestIDHeader, rand.Text())
		h.ServeHTTP(w, r)
	})
}
