package step

import (
	"bytes"
	"context"
	"fmt"
	"net/http"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/stage"
	"whitewater/pkg/harness/system"
)

// Fill writes keys that the load does not use, so that snapshots become larger.
type Fill struct {
	Keys  int `yaml:"keys"`
	Bytes int `yaml:"bytes"` // size of each value
}

func (*Fill) Key() string             { return "fill" }
func (*Fill) Does() string            { return "writes additional keys, so that snapshots become larger" }
func (*Fill) Needs() []system.Ability { return []system.Ability{system.EventLog} }

const (
	maxFillKeys  = 1024
	maxFillBytes = 64 << 10
	fillWriters  = 4 // requests at a time
)

func (f *Fill) Validate(v stage.Value) {
	v.At("keys").Between(f.Keys, 1, maxFillKeys)
	v.At("bytes").Between(f.Bytes, 1, maxFillBytes)
}

func (f *Fill) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, st.Within)
	defer cancel()
	client := newClient()
	defer client.CloseIdleConnections()
	s.SetMark()
	var group errgroup.Group
	group.SetLimit(fillWriters)
	for key := range f.Keys {
		value := bytes.Repeat([]byte{byte('a' + key%26)}, f.Bytes)
		group.Go(func() error { // any node will do: a follower redirects the request
			return sendUntil(ctx, client, http.MethodPut, fmt.Sprintf("%s/v1/kv/fill%%2F%d", anyURL(s, key), key), value, http.StatusOK)
		})
	}
	err := group.Wait()
	return nil, stage.TimedOut(err, fmt.Sprintf("%d writes (%v)", f.Keys, err), st.Within, stage.MayHappen)
}
