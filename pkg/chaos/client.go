package chaos

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/pkg/bearer"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/link"
)

// Client controls a Server in another process, such as chaosproxy, through the control API. The function Do makes one change. Apply and
// Populate make several, and the other methods read the state. An error response is returned as an *Error. Use errors.Is to compare it with
// the errors of this package.
type Client struct {
	Token bearer.Token // the token that the server requires; "": none; set it before the first request

	base string
	http *http.Client
}

const (
	clientTimeout    = 30 * time.Second
	clientIdle       = 10 * time.Second // shorter than any server keeps a connection (Toxiproxy: 15 s), so that the client closes it first
	maxResponseBytes = 64 << 20
	maxIdleToServer  = 4
)

// NewClient returns a client for the control API at baseURL, such as http://127.0.0.1:8474.
func NewClient(baseURL string) *Client { return NewTLSClient(baseURL, nil) }

// NewTLSClient returns a client that uses the given TLS configuration for an https URL. certs.Trust builds one from a PEM file. If the
// configuration is nil, the client accepts the certificate authorities of the operating system.
func NewTLSClient(baseURL string, trust *tls.Config) *Client {
	transport := &http.Transport{TLSClientConfig: trust, MaxIdleConnsPerHost: maxIdleToServer, IdleConnTimeout: clientIdle}
	return &Client{base: strings.TrimRight(baseURL, "/"), http: &http.Client{Transport: transport, Timeout: clientTimeout}}
}

// Close closes idle connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// applyOne implements Applier. It uses the route for this kind of change, or POST /batch if no route can express the change.
func (c *Client) applyOne(ctx context.Context, change Change) (any, error) {
	k, err := kindOf(change)
	if err != nil {
		return nil, err
	}
	path, body, ok := k.request(change)
	if !ok {
		a, err := c.Apply(ctx, change)
		if err != nil {
			return nil, err
		}
		return a.Results[0], nil
	}
	text, err := c.exchange(ctx, k.method, path, body)
	if err != nil || len(text) == 0 {
		return nil, err
	}
	return k.readResult(text)
}

// Apply makes changes in one step with one time stamp: all of them, or none if one returns an error.
func (c *Client) Apply(ctx context.Context, changes ...Change) (Applied, error) {
	done := Applied{Cause: CauseControl, Changes: changes}
	text, err := c.exchange(ctx, http.MethodPost, "/batch", batchRequest{changes})
	if err != nil {
		return Applied{}, err
	}
	var a batchResponse[json.RawMessage]
	if err := json.Unmarshal(text, &a); err != nil {
		return Applied{}, fmt.Errorf("chaosproxy: POST /batch: response: %w", err)
	}
	if len(a.Results) != len(changes) {
		return Applied{}, fmt.Errorf("chaosproxy: POST /batch: got %s for %s: check that the server is a chaosproxy", plural.Count(len(a.Results), "result"), plural.Count(len(changes), "change"))
	}
	done.At = a.At
	for i, result := range a.Results {
		k, err := kindOf(changes[i])
		if err != nil {
			return Applied{}, err
		}
		read, err := k.readResult(result)
		if err != nil {
			return Applied{}, fmt.Errorf("chaosproxy: POST /batch: result %d: %w", i+1, err)
		}
		done.Results = append(done.Results, read)
	}
	return done, nil
}

// Populate creates many links; see Server.Populate.
func (c *Client) Populate(ctx context.Context, proxies []Proxy) ([]Proxy, error) {
	text, err := c.exchange(ctx, http.MethodPost, "/populate", proxies)
	if err != nil {
		return nil, err
	}
	var made populated
	err = json.Unmarshal(text, &made)
	return made.Proxies, err
}

// Get reads the JSON at a path into out. The path can be one of Options.Handlers.
func (c *Client) Get(ctx context.Context, path string, out any) error {
	text, err := c.exchange(ctx, http.MethodGet, path, nil)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, out); err != nil {
		return fmt.Errorf("chaosproxy: GET %s: response: %w", path, err)
	}
	return nil
}

func get[T any](ctx context.Context, c *Client, path string) (T, error) {
	var out T
	err := c.Get(ctx, path, &out)
	return out, err
}

// Proxies returns all links by name.
func (c *Client) Proxies(ctx context.Context) (map[string]Proxy, error) {
	return get[map[string]Proxy](ctx, c, "/proxies")
}

// Proxy returns one link.
func (c *Client) Proxy(ctx context.Context, name string) (Proxy, error) {
	return get[Proxy](ctx, c, "/proxies/"+url.PathEscape(name))
}

// Connections returns the open connections of a link, with the faults that are active on each.
func (c *Client) Connections(ctx context.Context, name string) ([]link.Connection, error) {
	return get[[]link.Connection](ctx, c, "/proxies/"+url.PathEscape(name)+"/connections")
}

// Faults returns the active message faults by link.
func (c *Client) Faults(ctx context.Context) (map[string][]fault.Fault, error) {
	return get[map[string][]fault.Fault](ctx, c, "/faults")
}

// LinkFaults returns the message faults of one link, in the order in which they act.
func (c *Client) LinkFaults(ctx context.Context, name string) ([]fault.Fault, error) {
	return get[[]fault.Fault](ctx, c, "/proxies/"+url.PathEscape(name)+"/faults")
}

// Presets returns all presets, and the links that have them.
func (c *Client) Presets(ctx context.Context) ([]Preset, error) {
	return get[[]Preset](ctx, c, "/presets")
}

// Partitions returns all partitions, sorted by name.
func (c *Client) Partitions(ctx context.Context) ([]Partition, error) {
	return get[[]Partition](ctx, c, "/partitions")
}

// Groups returns all groups, sorted by name.
func (c *Client) Groups(ctx context.Context) ([]Group, error) {
	return get[[]Group](ctx, c, "/groups")
}

// Sources returns all sources, sorted by name.
func (c *Client) Sources(ctx context.Context) ([]Source, error) {
	return get[[]Source](ctx, c, "/sources")
}

// Watches returns all watches in order of creation.
func (c *Client) Watches(ctx context.Context) ([]Watch, error) {
	return get[[]Watch](ctx, c, "/watches")
}

// Triggers returns all triggers in the order in which they were added.
func (c *Client) Triggers(ctx context.Context) ([]Trigger, error) {
	return get[[]Trigger](ctx, c, "/triggers")
}

// Trigger returns one trigger.
func (c *Client) Trigger(ctx context.Context, name string) (Trigger, error) {
	return get[Trigger](ctx, c, "/triggers/"+url.PathEscape(name))
}

// Version returns the version of the Toxiproxy API that the server implements, and the version of chaosproxy.
func (c *Client) Version(ctx context.Context) (toxiproxy, chaosproxy string, err error) {
	var v struct{ Version, Chaosproxy string }
	err = c.Get(ctx, "/version", &v)
	return v.Version, v.Chaosproxy, err
}

// Metrics returns the server's metrics as Prometheus text. If names are given, it returns only those metric families.
func (c *Client) Metrics(ctx context.Context, names ...string) ([]byte, error) {
	return c.exchange(ctx, http.MethodGet, "/metrics?"+url.Values{"name[]": names}.Encode(), nil)
}

// exchange sends a request and returns the body of the response. The last argument, unless nil, is sent as the JSON body.
func (c *Client) exchange(ctx context.Context, method, path string, in any) ([]byte, error) {
	text, err := c.send(ctx, method, path, in)
	if err != nil {
		return nil, fmt.Errorf("chaosproxy: %s %s: %w", method, path, err)
	}
	return text, nil
}

func (c *Client) send(ctx context.Context, method, path string, in any) (responseBody []byte, err error) {
	var body io.Reader
	if in != nil {
		text, err := json.Marshal(in)
		if err != nil {
			return nil, err
		}
		body = bytes.NewReader(text)
	}
	r, err := http.NewRequestWithContext(ctx, method, c.base+path, body)
	if err != nil {
		return nil, err
	}
	c.Token.Authorize(r)
	if in != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	res, err := c.http.Do(r)
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(io.LimitReader(res.Body, maxResponseBytes))
	if closeErr := res.Body.Close(); err == nil {
		err = closeErr
	}
	if err != nil {
		return nil, err
	}
	if res.StatusCode/100 != 2 {
		return nil, readError(res.StatusCode, text)
	}
	return text, nil
}

// readError returns the error in a response. If the body is not an Error in JSON, the whole body becomes Error.Text.
func readError(status int, text []byte) error {
	var e Error
	if err := json.Unmarshal(text, &e); err != nil || e.Text == "" {
		return &Error{Text: strings.TrimSpace(string(text)), Status: status}
	}
	return &e
}
