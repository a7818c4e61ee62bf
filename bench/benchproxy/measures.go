package main

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"whitewater/bench/tabulate"
	"whitewater/pkg/wire"
)

// The measured figures.
const (
	roundTrip      = "64 B round trip, µs"
	throughput     = "GB/s"
	cpuPerGB       = "CPU s/GB"
	memoryPerIdle  = "KiB per idle connection"
	callsPerSecond = "calls of 4 KiB/s"
	cpuPerCall     = "CPU µs/call"
	allocsPerFrame = "allocations per frame"
)

func figures() []string {
	return []string{roundTrip, throughput, cpuPerGB, memoryPerIdle, callsPerSecond, cpuPerCall, allocsPerFrame}
}

const (
	pingBytes       = 64
	pings           = 500
	bulkBytes       = 128 << 20
	idleConnections = 1000
	callsAtOnce     = 64
	callsPerTurn    = 8000
	callBytes       = 4 << 10
	patience        = time.Minute // for anything that a proxy must forward
)

// measure measures some figures of each target. Noisy ones take several turns in a round.
type measure struct {
	turns   int
	take    func(*target) (map[string]float64, error)
	targets []string
}

func measures() []measure {
	return []measure{
		{5, (*target).pingPong, []string{direct, plainCopy, toxiproxy, chaosproxy}},
		{4, (*target).bulk, []string{direct, plainCopy, toxiproxy, chaosproxy, toxiproxyToxic, chaosproxyToxic}},
		{1, (*target).calls, []string{direct, plainCopy, chaosproxyRPC}},
	}
}

// dial opens a connection and sends the first byte.
func (t *target) dial(first byte) (net.Conn, error) {
	c, err := net.DialTimeout("tcp", t.addr, patience)
	if err != nil {
		return nil, err
	}
	_, err = c.Write([]byte{first})
	return c, errors.Join(err, c.SetDeadline(time.Now().Add(patience)))
}

func ping(c net.Conn, b []byte) error {
	if _, err := c.Write(b); err != nil {
		return err
	}
	_, err := io.ReadFull(c, b)
	return err
}

// pingPong measures the median round trip of small messages on one connection.
func (t *target) pingPong() (map[string]float64, error) {
	c, err := t.dial(echoService)
	if err != nil {
		return nil, err
	}
	defer func() { _ = c.Close() }()
	var trips []float64
	for range pings {
		start := time.Now()
		if err := ping(c, make([]byte, pingBytes)); err != nil {
			return nil, err
		}
		trips = append(trips, float64(time.Since(start).Nanoseconds())/1e3)
	}
	return map[string]float64{roundTrip: tabulate.Median(trips)}, nil
}

// bulk sends bytes until the upstream confirms all of them.
func (t *target) bulk() (map[string]float64, error) {
	c, err := t.dial(sinkService)
	if err != nil {
		return nil, err
	}
	defer func() { _ = c.Close() }()
	start, cpu := time.Now(), t.cpu()
	count := binary.BigEndian.AppendUint64(nil, bulkBytes)
	if _, err := c.Write(count); err != nil {
		return nil, err
	}
	b := make([]byte, 128<<10)
	for range bulkBytes / len(b) {
		if _, err := c.Write(b); err != nil {
			return nil, err
		}
	}
	if _, err := io.ReadFull(c, count); err != nil {
		return nil, err
	}
	values := map[string]float64{throughput: bulkBytes / 1e9 / time.Since(start).Seconds()}
	if t.process != nil {
		values[cpuPerGB] = (t.cpu() - cpu).Seconds() / (bulkBytes / 1e9)
	}
	return values, nil
}

// calls sends requests of 4 KiB over one connection, several at once.
func (t *target) calls() (map[string]float64, error) {
	request := append([]byte{0x94, 0, 0xce, 0, 0, 0, 0, 0xa6}, "B.Call\x91\xc5\x10\x00"...) // an array with a binary of callBytes
	request = append(request, make([]byte, callBytes)...)
	c, err := t.dial(request[0])
	if err != nil {
		return nil, err
	}
	defer func() { _ = c.Close() }()
	allocations, err := t.allocations()
	if err != nil {
		return nil, err
	}
	start, cpu := time.Now(), t.cpu()
	slots, sent := make(chan struct{}, callsAtOnce), make(chan error, 1)
	slots <- struct{}{}
	go func() {
		_, err := c.Write(request[1:]) // dial has sent the first byte
		for id := uint32(1); id < callsPerTurn && err == nil; id++ {
			slots <- struct{}{}
			binary.BigEndian.PutUint32(request[3:], id)
			_, err = c.Write(request)
		}
		sent <- err
	}()
	replies := wire.NewScanner(c, wire.Limits{})
	for range callsPerTurn {
		if f, err := replies.Next(); err != nil || f.Failed() {
			return nil, fmt.Errorf("reply %x: %w", f.Raw, err)
		}
		<-slots
	}
	values := map[string]float64{callsPerSecond: callsPerTurn / time.Since(start).Seconds()}
	if t.process != nil {
		values[cpuPerCall] = float64((t.cpu() - cpu).Microseconds()) / callsPerTurn
	}
	if t.api != nil {
		now, err := t.allocations()
		if err != nil {
			return nil, err
		}
		values[allocsPerFrame] = (now - allocations) / (2 * callsPerTurn)
	}
	return values, <-sent
}

// idleMemory measures how much the memory of a new process grows with connections that are idle after one echo.
func (t *target) idleMemory() (map[string]float64, error) {
	before, err := t.memory()
	if err != nil {
		return nil, err
	}
	for range idleConnections {
		c, err := t.dial(echoService)
		if err != nil {
			return nil, err
		}
		defer func() { _ = c.Close() }()
		if err := ping(c, make([]byte, pingBytes)); err != nil {
			return nil, err
		}
	}
	after, err := t.memory()
	return map[string]float64{memoryPerIdle: (after - before) / idleConnections}, err
}

// cpu returns the processor time of the proxy so far, from the clock of the scheduler; 0 if there is none.
func (t *target) cpu() time.Duration {
	if t.process == nil {
		return 0
	}
	const scheduled = 2 // CPUCLOCK_SCHED of the kernel's posix-timers.h
	var used unix.Timespec
	_ = unix.ClockGettime(int32(^t.process.Pid<<3|scheduled), &used) // fails only if the proxy is gone, which the load notices
	return time.Duration(used.Nano())
}

// memory returns the proportional set size of the proxy in KiB.
func (t *target) memory() (float64, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", t.process.Pid))
	if err != nil {
		return 0, err
	}
	fields := strings.Fields(string(text))
	return strconv.ParseFloat(fields[slices.Index(fields, "Pss:")+1], 64)
}

// allocations returns the number of allocations of chaosproxy so far; 0 for other targets.
func (t *target) allocations() (float64, error) {
	if t.api == nil {
		return 0, nil
	}
	text, err := t.api.Metrics(context.Background(), "go_memstats_mallocs_total")
	if err != nil {
		return 0, err
	}
	fields := strings.Fields(string(text))
	return strconv.ParseFloat(fields[len(fields)-1], 64)
}
