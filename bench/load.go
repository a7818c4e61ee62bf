package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"
)

const (
	fewKeys    = 1000
	valueBytes = 128
	stride     = math.MaxInt32 // step between keys; a prime, so that all keys are used before any repeats
)

// value is what every write sets.
var value = bytes.Repeat([]byte("v"), valueBytes)

func keyName(key int) string { return fmt.Sprint("key-", key) }

// store carries out the operations of clients. Its methods may be called from any goroutine.
type store interface {
	put(ctx context.Context, key string, value []byte) error
	get(ctx context.Context, key string) error // a linearizable read; a missing key is no error
}

// Load describes the work of concurrent clients. Each client does one operation at a time. Load and Measured are sent between processes.
type Load struct {
	Reads    bool // instead of writes
	Clients  int
	Keys     int           // 0: fewKeys
	Duration time.Duration // each client does at least one operation
	Count    int           // minimum number of operations; the first Keys operations use different keys
}

// Measured is the throughput and latency of all clients together.
type Measured struct {
	Count     int
	PerSecond float64
	P50, P99  time.Duration
}

func (l Load) String() string {
	work, clients := "writes", fmt.Sprint(l.Clients, " clients")
	if l.Reads {
		work = "linearizable reads"
	}
	if l.Clients == 1 {
		clients = "1 client"
	}
	if l.Keys > 0 {
		clients += fmt.Sprintf(", %d keys", l.Keys)
	}
	return work + ", " + clients
}

// run lets clients in this process work on s.
func (l Load) run(ctx context.Context, s store) (Measured, error) {
	keys, least := cmp.Or(l.Keys, fewKeys), max(l.Clients, l.Count)
	took := make([][]time.Duration, l.Clients)
	errs := make([]error, l.Clients)
	var clients sync.WaitGroup
	began := time.Now()
	for client := range l.Clients {
		clients.Go(func() {
			for i := client; errs[client] == nil && (i < least || time.Since(began) < l.Duration); i += l.Clients {
				at, key := time.Now(), keyName(i*stride%keys)
				if l.Reads {
					errs[client] = s.get(ctx, key)
				} else {
					errs[client] = s.put(ctx, key, value)
				}
				took[client] = append(took[client], time.Since(at))
			}
		})
	}
	clients.Wait()
	elapsed := time.Since(began)
	all := slices.Concat(took...)
	slices.Sort(all)
	return Measured{len(all), float64(len(all)) / elapsed.Seconds(), all[len(all)/2], all[len(all)*99/100]}, cmp.Or(errs...)
}
