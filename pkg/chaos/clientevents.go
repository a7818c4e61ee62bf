package chaos

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"whitewater/pkg/chaos/event"
)

const (
	eventSilence   = 3 * eventHeartbeat // after this time without data, the client opens another connection
	eventRedials   = 5                  // the stream ends with an error after this many failed attempts to reconnect
	eventPause     = 100 * time.Millisecond
	maxEventLine   = 2 * event.MaxDetailBytes
	eventLineBytes = 16 << 10
)

// Events opens a stream of the server's events from now on; see Server.Events. When the connection breaks, the stream
// reconnects and resumes. It ends when ctx ends, when it is closed, or when the server does not answer for some seconds.
func (c *Client) Events(ctx context.Context, f event.Filter) (*event.Stream, error) {
	if err := invalid(f.Validate()); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	r := &eventReader{ctx: ctx, client: c, filter: f}
	if err := r.connect(); err != nil {
		cancel(err)
		return nil, err
	}
	next := func() (event.Event, string, error) {
		e, id, err := r.next()
		if err != nil {
			cancel(err)
		}
		return e, id, err
	}
	stop := func() { cancel(event.ErrStreamClosed) }
	return event.NewStream(next, stop, f.After), nil
}

// eventReader reads server-sent events, and reconnects when a connection breaks.
type eventReader struct {
	ctx    context.Context
	client *Client
	filter event.Filter

	lines  *bufio.Scanner // reads the open connection; nil if none is open
	close  func() error   // closes the connection
	silent *time.Timer    // closes it after eventSilence
}

// connect opens a connection that continues after the last event read.
func (r *eventReader) connect() error {
	query := url.Values{"link": r.filter.Links}
	if len(r.filter.Kinds) > 0 {
		query.Set("kinds", strings.Join(r.filter.Kinds, ","))
	}
	ctx, cancel := context.WithCancel(r.ctx)
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, r.client.base+"/events?"+query.Encode(), nil)
	if err != nil {
		cancel()
		return fmt.Errorf("chaosproxy: events: %w", err)
	}
	r.client.Token.Authorize(req)
	if r.filter.After != "" {
		req.Header.Set("Last-Event-ID", r.filter.After)
	}
	silent := time.AfterFunc(eventSilence, cancel)
	fail := func(err error) error {
		silent.Stop()
		cancel()
		return fmt.Errorf("chaosproxy: events: %w", err)
	}
	endless := http.Client{Transport: r.client.http.Transport}
	res, err := endless.Do(req)
	if err != nil {
		return fail(err)
	}
	if res.StatusCode != http.StatusOK {
		text, err := io.ReadAll(io.LimitReader(res.Body, maxResponseBytes))
		return fail(errors.Join(readError(res.StatusCode, text), err, res.Body.Close()))
	}
	r.lines, r.silent = bufio.NewScanner(res.Body), silent
	r.lines.Buffer(make([]byte, eventLineBytes), maxEventLine)
	r.close = func() error {
		silent.Stop()
		cancel()
		return res.Body.Close()
	}
	return nil
}

// next reads one event.
func (r *eventReader) next() (event.Event, string, error) {
	for {
		e, err := r.read()
		switch {
		case err == nil:
			return e, r.filter.After, nil
		case r.ctx.Err() != nil:
			return event.Event{}, "", errors.Join(context.Cause(r.ctx), r.disconnect())
		}
		if err := r.reconnect(err); err != nil {
			return event.Event{}, "", err
		}
	}
}

// read reads one event from the open connection.
func (r *eventReader) read() (e event.Event, err error) {
	if r.lines == nil {
		return event.Event{}, errNotConnected
	}
	var data []byte
	id := r.filter.After
	for r.lines.Scan() {
		r.silent.Reset(eventSilence)
		field, value, _ := bytes.Cut(r.lines.Bytes(), []byte(": "))
		switch {
		case string(field) == "id":
			id = string(value)
		case string(field) == "data":
			data = append(data, value...)
		case len(field) == 0 && len(value) == 0: // an empty line ends an event
			r.filter.After = id
			if len(data) > 0 {
				return e, json.Unmarshal(data, &e)
			}
		}
	}
	return event.Event{}, cmp.Or(r.lines.Err(), io.ErrUnexpectedEOF)
}

// reconnect opens another connection in place of the one that ended with err.
func (r *eventReader) reconnect(err error) error {
	err = errors.Join(err, r.disconnect())
	for n := range eventRedials {
		select {
		case <-time.After(eventPause << n):
		case <-r.ctx.Done():
			return context.Cause(r.ctx)
		}
		redialled := r.connect()
		if redialled == nil {
			return nil
		}
		if rejected, ok := errors.AsType[*Error](redialled); ok && rejected.Status < http.StatusInternalServerError {
			return redialled
		}
		err = redialled
	}
	return err
}

var errNotConnected = errors.New("not connected")

// disconnect closes the connection.
func (r *eventReader) disconnect() error {
	if r.lines == nil {
		return nil
	}
	r.lines = nil
	return r.close()
}
