package scenario

import (
	"bytes"
	"context"
	"fmt"
	"net/http"

	"golang.org/x/sync/errgroup"

	"whitewater/pkg/harness/yamlfile"
)

// loadControl pauses or resumes the clients: pause, drain or resume.
type loadControl string

func (l *loadControl) validate(v value, _ *Step) {
	yamlfile.OneOf(v.Value, "word", string(*l), []string{"pause", "drain", "resume"})
}

func (l *loadControl) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	switch *l {
	case "resume":
		r.load.Resume()
		return nil, nil
	case "drain":
		ctx, cancel := context.WithTimeout(ctx, st.within())
		defer cancel()
		r.load.Pause()
		return nil, r.load.Drain(ctx)
	}
	r.load.Pause()
	return nil, nil
}

// fill writes keys that the load does not use, so that snapshots become larger.
type fill struct {
	Keys  int `yaml:"keys"`
	Bytes int `yaml:"bytes"` // size of each value
}

const (
	maxFillKeys  = 1024
	maxFillBytes = 64 << 10
	fillWriters  = 4 // requests at a time
)

func (f *fill) validate(v value, _ *Step) {
	v.at("keys").Between(f.Keys, 1, maxFillKeys)
	v.at("bytes").Between(f.Bytes, 1, maxFillBytes)
}

func (f *fill) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, st.within())
	defer cancel()
	client := newClient()
	defer client.CloseIdleConnections()
	r.setMark()
	var group errgroup.Group
	group.SetLimit(fillWriters)
	for key := range f.Keys {
		value := bytes.Repeat([]byte{byte('a' + key%26)}, f.Bytes)
		group.Go(func() error { // any node will do: a follower redirects the request
			return sendUntil(ctx, client, http.MethodPut, fmt.Sprintf("%s/v1/kv/fill%%2F%d", r.anyURL(key), key), value, http.StatusOK)
		})
	}
	err := group.Wait()
	return nil, timedOut(err, fmt.Sprintf("%d writes (%v)", f.Keys, err), st.within(), mayHappen)
}

// pin makes the first clients use a single node, such as a leader that is cut off.
type pin struct {
	Node    Selector `yaml:"node"`
	Clients int      `yaml:"clients"`
	Reads   bool     `yaml:"reads"` // they only read
}

func (p *pin) validate(v value, _ *Step) {
	v.at("node").nodes(p.Node)
	v.at("clients").Between(p.Clients, 1, maxClients)
}

func (p *pin) do(ctx context.Context, r *run, st *Step) ([]string, error) {
	node, err := r.pickOne(ctx, st, p.Node, anyNode)
	if err == nil {
		r.load.Pin(node, p.Clients, p.Reads)
	}
	return nil, err
}

// unpin lets all clients use every node again.
type unpin bool

func (u *unpin) validate(v value, _ *Step) {
	if !*u {
		v.Wrong("must be true")
	}
}

func (*unpin) do(_ context.Context, r *run, _ *Step) ([]string, error) {
	r.load.Unpin()
	return nil, nil
}
