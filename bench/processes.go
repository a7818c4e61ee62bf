package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"whitewater/pkg/chaos/socket"
)

const nodes = 3

// system is something that can be measured.
type system struct {
	name  string
	start func(ctx context.Context) (*cluster, error)
}

// target lets clients work on a running cluster.
type target interface {
	work(ctx context.Context, l Load) (Measured, error)
	close() error
}

// cluster consists of three processes.
type cluster struct {
	dir       string
	command   func(node int, dir string) (*exec.Cmd, error)
	processes [nodes]*exec.Cmd
	connect   func(clients int) (target, error)
	leader    func(ctx context.Context) (int, error) // its index in processes
	service   *service                               // nil for a library
}

// launch starts the process of each node. What they print goes to files, unless command connects it to something else.
func launch(command func(node int, dir string) (*exec.Cmd, error)) (*cluster, error) {
	dir, err := os.MkdirTemp("", "bench-")
	if err != nil {
		return nil, err
	}
	c := &cluster{dir: dir, command: command}
	for node := range nodes {
		if err := c.launch(node); err != nil {
			return nil, c.stop(err)
		}
	}
	return c, nil
}

// launch starts a node, for the first time or again.
func (c *cluster) launch(node int) error {
	log, err := os.OpenFile(filepath.Join(c.dir, fmt.Sprint(node, ".log")), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close() // the process has it
	p, err := c.command(node, filepath.Join(c.dir, fmt.Sprint(node)))
	if err != nil {
		return err
	}
	if p.Stderr = log; p.Stdout == nil {
		p.Stdout = log
	}
	if err := p.Start(); err != nil {
		return fmt.Errorf("%w: make bench builds it", err)
	}
	c.processes[node] = p
	return nil
}

// kill ends a node as kill -9 does.
func (c *cluster) kill(node int) {
	_ = c.processes[node].Process.Kill() // it may have ended
	_ = c.processes[node].Wait()         // it was killed
}

// awaitLeader returns the index of the leader in processes once it is known.
func (c *cluster) awaitLeader(ctx context.Context) (leader int, err error) {
	err = untilDone(ctx, func(ctx context.Context) (err error) { leader, err = c.leader(ctx); return err })
	if err != nil {
		return 0, fmt.Errorf("find the leader: %w", err)
	}
	return leader, nil
}

// stop kills the processes and removes their files. After an error other than cancellation, it keeps the files and adds their path to the
// error. A process that had exited by itself is also an error.
func (c *cluster) stop(err error) error {
	for node, p := range c.processes {
		if p == nil {
			continue // it could not start
		}
		c.kill(node)
		if p.ProcessState.Exited() {
			err = errors.Join(err, fmt.Errorf("node %d had ended by itself: %v", node, p.ProcessState))
		}
	}
	if err == nil || errors.Is(err, context.Canceled) {
		return errors.Join(err, os.RemoveAll(c.dir))
	}
	return fmt.Errorf("%w\nsee what the nodes printed: %s/*.log", err, c.dir)
}

// ticks is the unit of CPU time in /proc: Linux has 100 a second on every architecture that Go supports.
const ticks = 10 * time.Millisecond

// cpu returns the CPU time of all processes so far.
func (c *cluster) cpu() time.Duration {
	total := 0
	for _, p := range c.processes {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", p.Process.Pid))
		if err != nil {
			continue // it has ended
		}
		_, rest, _ := strings.Cut(string(stat), ") ")
		fields := strings.Fields(rest) // from the third field of proc(5) on
		for _, field := range fields[11:13] {
			n, _ := strconv.Atoi(field) // always a number
			total += n
		}
	}
	return time.Duration(total) * ticks
}

// memory returns how many megabytes of a process are in memory.
func (c *cluster) memory(node int) (float64, error) {
	statm, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", c.processes[node].Process.Pid))
	if err != nil {
		return 0, err
	}
	var size, resident int // in pages
	_, err = fmt.Sscan(string(statm), &size, &resident)
	return float64(resident*os.Getpagesize()) / 1e6, err
}

// reserveAddresses returns loopback addresses for nodes. They stay reserved until the benchmark exits, so that no other socket
// takes the port of a node that starts or restarts.
func reserveAddresses(n int) ([]string, error) {
	var addresses []string
	for range n {
		port, err := socket.Reserve()
		if err != nil {
			return nil, err
		}
		addresses = append(addresses, port.Addr().String())
	}
	return addresses, nil
}
