package step

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/base/sleep"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// Fill writes keys that the load does not use, so that snapshots become larger.
type Fill struct {
	Keys  int `yaml:"keys"`
	Bytes int `yaml:"bytes"` // size of each value
}

func (*Fill) Key() string             { return "fill" }
func (*Fill) Does() string            { return "writes additional keys, so that snapshots become larger" }
func (*Fill) Needs() []system.Ability { return []system.Ability{system.Clients} }

const (
	maxFillKeys  = 1024
	maxFillBytes = 64 << 10
	fillWriters  = 4 // requests at a time
	fillAttempt  = 2 * time.Second
)

func (f *Fill) Validate(v stage.Value) {
	v.At("keys").Between(f.Keys, 1, maxFillKeys)
	v.At("bytes").Between(f.Bytes, 1, maxFillBytes)
}

func (f *Fill) Do(ctx context.Context, s *stage.Stage, st stage.Step) ([]string, error) {
	if !slices.Contains(s.Driver.Kinds(), load.Put) {
		return nil, fmt.Errorf("the clients of %s have no put", s.System.Name)
	}
	s.SetMark()
	group, ctx := errgroup.WithContext(ctx)
	for writer := range fillWriters {
		group.Go(func() error {
			conn := s.Driver.Connect()
			defer conn.Close()
			for key := writer; key < f.Keys; key += fillWriters {
				op := load.Operation{Kind: load.Put, Key: fmt.Sprintf("fill.%d", key), Input: strings.Repeat(string(rune('a'+key%26)), f.Bytes)}
				if err := put(ctx, s, conn, &op, st.Within); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return nil, group.Wait()
}

// put repeats a write at the running nodes in turn until it is acknowledged.
func put(ctx context.Context, s *stage.Stage, conn load.Conn, op *load.Operation, within time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	reply := load.Reply{Err: "no node runs"}
	for attempt := 0; ; attempt++ {
		if running := s.Nodes(stage.IsRunning); len(running) > 0 {
			node := s.Endpoint(running[attempt%len(running)])
			once, cancel := context.WithTimeout(ctx, fillAttempt)
			reply = conn.Do(once, load.Node{ID: node.ID, URL: cmp.Or(reply.Next, node.URL)}, op)
			cancel()
		}
		if reply.Outcome == load.OK && !reply.Prepared {
			return nil
		}
		if reply.Final {
			return fmt.Errorf("the write of %s was refused: %s", op.Key, reply.Err)
		}
		if err := sleep.For(ctx, poll); err != nil {
			return stage.TimedOut(err, fmt.Sprintf("the write of %s (%s)", op.Key, reply.Err), within, stage.MayHappen)
		}
	}
}
