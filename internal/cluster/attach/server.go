package attach

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strconv"
	"sync"
	"syscall"
	"time"

	"whitewater/internal/base/reexec"
	"whitewater/internal/base/sleep"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host"
)

const (
	patience    = 10 * time.Second
	acceptPause = 100 * time.Millisecond // after an error, such as too many open files
)

type server struct {
	nodes     func(ids []string) (host.Visitable, error)
	addresses map[string]string // by node
	secrets   map[string]string
	owner     int
}

// Serve takes over a socket from [Listen], and answers requests until stop is called. That also kills the commands which still run.
func Serve(socket *os.File, c *cluster.Cluster, secrets map[string]string) (stop func(), err error) {
	s := server{nodes: cluster.Visits(c), addresses: map[string]string{}, secrets: secrets, owner: os.Geteuid()}
	for _, id := range c.Nodes() {
		s.addresses[id] = c.Host(id).Place().Host
	}
	return s.serve(socket)
}

func (s server) serve(socket *os.File) (stop func(), err error) {
	l, err := net.FileListener(socket)
	if err = errors.Join(err, socket.Close()); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	var all sync.WaitGroup
	all.Go(func() {
		for ctx.Err() == nil {
			conn, _ := l.Accept()
			if own, ok := conn.(*net.UnixConn); ok {
				all.Go(func() { s.answer(ctx, peer{own}) })
			} else {
				_ = sleep.For(ctx, acceptPause)
			}
		}
	})
	return func() {
		cancel()
		_ = l.Close() // fails only the second time
		all.Wait()
	}, nil
}

// answer carries out one request. It reads nothing from another user.
func (s server) answer(ctx context.Context, p peer) {
	defer func() { _ = p.Close() }()
	defer context.AfterFunc(ctx, func() { _ = p.Close() })()
	if p.check(s.owner) != nil {
		return
	}
	var r request
	var last reply
	files, err := p.receive(&r)
	closeAll(files)
	switch {
	case err != nil:
	case r.Secrets:
		err = s.sendSecrets(p)
	case r.Command != nil:
		last.Code, err = s.run(ctx, p, r.Nodes, *r.Command)
	default:
		err = s.dial(ctx, p, r)
	}
	if err != nil {
		last.Err = err.Error()
	}
	_ = p.send(last) // the client may have gone
}

// sendSecrets uses a pipe, because they need not fit into a message.
func (s server) sendSecrets(p peer) error {
	read, write, err := os.Pipe()
	if err != nil {
		return err
	}
	return errors.Join(p.send(reply{}, read), write.SetDeadline(time.Now().Add(patience)), json.NewEncoder(write).Encode(s.secrets), write.Close())
}

func (s server) dial(ctx context.Context, p peer, r request) error {
	if s.addresses[r.Node] == "" {
		return fmt.Errorf("no node that is called %q has a machine", r.Node)
	}
	dialer := net.Dialer{Timeout: patience}
	conn, err := dialer.DialContext(ctx, r.Protocol, net.JoinHostPort(s.addresses[r.Node], strconv.Itoa(r.Port)))
	if err != nil {
		return err
	}
	file, err := conn.(interface{ File() (*os.File, error) }).File() // all connections of package net have it
	if err = errors.Join(err, conn.Close()); err != nil {
		return err
	}
	return p.send(reply{}, file)
}

// run starts a command, sends the client its files, and returns the exit code. Unless it is detached, it ends when the client does.
func (s server) run(ctx context.Context, p peer, ids []string, c Command) (int, error) {
	node, err := s.nodes(ids)
	if err != nil {
		return 0, err
	}
	own, clients, err := c.open(node)
	defer closeAll(clients)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var cmd *exec.Cmd
	if err == nil {
		cmd, err = node.Visit(ctx, host.Visit{
			Words: c.Words, User: c.User, Dir: c.Dir, Env: c.Env, Terminal: c.Terminal != nil, Stdin: own[0], Stdout: own[1], Stderr: own[2],
		})
	}
	closeAll(own[:])
	if errors.Is(err, exec.ErrNotFound) {
		return reexec.CannotRun, err
	} else if err != nil {
		return 0, err
	}
	_ = p.send(reply{}, clients...) // if the client has gone, the read below ends at once
	if !c.Detach {
		go func() {
			_, _ = p.Read(make([]byte, 1)) // returns when either side closes the connection
			cancel()
		}()
	}
	if err := cmd.Wait(); cmd.ProcessState == nil {
		return 0, err
	}
	if status, ok := cmd.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return afterSignal + int(status.Signal()), nil
	}
	return cmd.ProcessState.ExitCode(), nil
}

// open returns the three standard files of a command, and their other ends. The caller must close both, also after an error.
func (c Command) open(node host.Visitable) (own [3]*os.File, clients []*os.File, err error) {
	switch {
	case c.Detach:
		null, err := os.OpenFile(os.DevNull, os.O_RDWR, 0)
		return [3]*os.File{null, null, null}, nil, err
	case c.Terminal != nil:
		outer, inner, err := node.OpenTerminal()
		if err == nil {
			err = c.Terminal.apply(outer)
		}
		return [3]*os.File{inner, inner, inner}, []*os.File{outer}, err
	}
	clients = make([]*os.File, len(own))
	for i := 0; i < len(own) && err == nil; i++ {
		clients[i], own[i], err = os.Pipe()
	}
	clients[0], own[0] = own[0], clients[0]
	return own, clients, err
}
