package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"
)

// etcdOf measures etcd through its official client.
func etcdOf(program string) system {
	return system{"etcd", func(context.Context) (*cluster, error) {
		addresses, err := reserveAddresses(2 * nodes)
		if err != nil {
			return nil, err
		}
		peers, clients := addresses[:nodes], addresses[nodes:]
		var initial []string
		for i, address := range peers {
			initial = append(initial, fmt.Sprintf("n%d=http://%s", i, address))
		}
		c, err := launch(func(node int, dir string) (*exec.Cmd, error) {
			return exec.Command(program,
				"--name", fmt.Sprint("n", node), "--data-dir", dir, "--initial-cluster", strings.Join(initial, ","),
				"--initial-advertise-peer-urls", "http://"+peers[node], "--listen-peer-urls", "http://"+peers[node],
				"--advertise-client-urls", "http://"+clients[node], "--listen-client-urls", "http://"+clients[node],
			), nil
		})
		if err != nil {
			return nil, err
		}
		c.connect = func(n int) (target, error) { return connectEtcd(clients, n) }
		c.service = &service{clients, etcdStatus, "etcd_disk_wal_fsync_duration_seconds"}
		c.leader = c.service.leader
		return c, nil
	}}
}

// connections is a pool of clients, each with one connection. A single connection would limit the throughput.
type connections struct {
	clients []*clientv3.Client
	next    atomic.Uint64
}

func connectEtcd(addresses []string, clients int) (target, error) {
	pool := &connections{}
	for range int(math.Sqrt(float64(clients))) {
		c, err := clientv3.New(clientv3.Config{Endpoints: addresses, DialTimeout: 5 * time.Second, Logger: zap.NewNop()})
		if err != nil {
			return nil, errors.Join(err, pool.close())
		}
		pool.clients = append(pool.clients, c)
	}
	return pool, nil
}

func (t *connections) client() *clientv3.Client {
	return t.clients[t.next.Add(1)%uint64(len(t.clients))]
}

func (t *connections) work(ctx context.Context, l Load) (Measured, error) { return l.run(ctx, t) }

func (t *connections) put(ctx context.Context, key string, value []byte) error {
	_, err := t.client().Put(ctx, key, string(value))
	return err
}

func (t *connections) get(ctx context.Context, key string) error {
	_, err := t.client().Get(ctx, key)
	return err
}

func (t *connections) close() error {
	var errs []error
	for _, c := range t.clients {
		errs = append(errs, c.Close())
	}
	return errors.Join(errs...)
}

// maxPuts is how many operations etcd accepts in a transaction, unless --max-txn-ops is set.
const maxPuts = 128

// fill implements filler.
func (t *connections) fill(ctx context.Context, keys int) error {
	transactions, ctx := errgroup.WithContext(ctx)
	transactions.SetLimit(len(t.clients))
	var puts []clientv3.Op
	for key := range keys {
		puts = append(puts, clientv3.OpPut(keyName(key), string(value)))
		if len(puts) == maxPuts || key == keys-1 {
			transaction := t.client().Txn(ctx).Then(puts...)
			transactions.Go(func() error { _, err := transaction.Commit(); return err })
			puts = nil
		}
	}
	return transactions.Wait()
}

func etcdStatus(ctx context.Context, address string) (status, error) {
	c, err := clientv3.New(clientv3.Config{Endpoints: []string{address}, Logger: zap.NewNop()})
	if err != nil {
		return status{}, err
	}
	defer c.Close()
	s, err := c.Status(ctx, address)
	if err != nil {
		return status{}, err
	}
	return status{fmt.Sprint(s.Header.MemberId), fmt.Sprint(s.Leader), s.RaftIndex, s.RaftAppliedIndex}, nil
}
