package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"strings"
	"sync/atomic"

	"whitewater/pkg/kv/client"
)

// protocolOf measures raftnode through its client protocol.
func protocolOf(program string) system {
	return system{byProtocol, func(context.Context) (*cluster, error) {
		return startRaftnode(program, func(addresses []string, _ int) (target, error) {
			c, err := client.New(client.Options{Addresses: addresses})
			return clientProtocol{c}, err
		})
	}}
}

// httpOf measures raftnode through its HTTP API.
func httpOf(program string) system {
	return system{byHTTP, func(context.Context) (*cluster, error) {
		return startRaftnode(program, func(addresses []string, clients int) (target, error) {
			t := &web{addresses: addresses, http: &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: clients}}}
			t.http.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
			return t, nil
		})
	}}
}

func startRaftnode(program string, connect func(addresses []string, clients int) (target, error)) (*cluster, error) {
	addresses, err := reserveAddresses(2 * nodes)
	if err != nil {
		return nil, err
	}
	rpc, clients := addresses[:nodes], addresses[nodes:]
	var peers []string
	for i, address := range rpc {
		peers = append(peers, fmt.Sprintf("n%d=%s", i, address))
	}
	c, err := launch(func(node int, dir string) (*exec.Cmd, error) {
		return exec.Command(program,
			"--id", fmt.Sprint("n", node), "--peers", strings.Join(peers, ","), "--rpc-listen", rpc[node], "--http-listen", clients[node], "--data-dir", dir,
		), nil
	})
	if err != nil {
		return nil, err
	}
	c.connect = func(n int) (target, error) { return connect(clients, n) }
	c.service = &service{clients, raftnodeStatus, "raft_storage_fsync_duration_seconds"}
	c.leader = c.service.leader
	return c, nil
}

func raftnodeStatus(ctx context.Context, address string) (s status, err error) {
	err = get(ctx, "http://"+address+"/v1/status", func(page io.Reader) error { return json.NewDecoder(page).Decode(&s) })
	return s, err
}

type clientProtocol struct{ *client.Client }

func (t clientProtocol) work(ctx context.Context, l Load) (Measured, error) { return l.run(ctx, t) }

func (t clientProtocol) put(ctx context.Context, key string, value []byte) error {
	_, err := t.Put(ctx, key, value)
	return err
}

func (t clientProtocol) get(ctx context.Context, key string) error {
	_, err := t.Get(ctx, key)
	return ignoreMissing(err, client.ErrNotFound)
}

func (t clientProtocol) close() error { return t.Close() }

func ignoreMissing(err, missing error) error {
	if errors.Is(err, missing) {
		return nil
	}
	return err
}

// web is the target for the HTTP API. It keeps using the node that answers, as a client behind curl -L would after the first redirect.
type web struct {
	addresses []string
	http      *http.Client
	current   atomic.Int64 // index in addresses
}

func (t *web) work(ctx context.Context, l Load) (Measured, error) { return l.run(ctx, t) }

func (t *web) put(ctx context.Context, key string, value []byte) error {
	return t.do(ctx, http.MethodPut, key, value)
}

func (t *web) get(ctx context.Context, key string) error {
	return t.do(ctx, http.MethodGet, key, nil)
}

func (t *web) do(ctx context.Context, method, key string, value []byte) error {
	for {
		current := t.current.Load()
		status, err := t.send(ctx, method, t.addresses[current], key, value)
		if err == nil && (status == http.StatusOK || status == http.StatusNotFound && method == http.MethodGet) {
			return nil
		}
		t.current.CompareAndSwap(current, (current+1)%nodes)
		if ctx.Err() != nil {
			return fmt.Errorf("%w: status %d, %w", ctx.Err(), status, err)
		}
	}
}

func (t *web) send(ctx context.Context, method, address, key string, value []byte) (int, error) {
	request, err := http.NewRequestWithContext(ctx, method, "http://"+address+"/v1/kv/"+key, bytes.NewReader(value))
	if err != nil {
		return 0, err
	}
	response, err := t.http.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, response.Body)
	return response.StatusCode, err
}

func (t *web) close() error {
	t.http.CloseIdleConnections()
	return nil
}
