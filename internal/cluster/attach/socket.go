package attach

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/descriptor"
)

const (
	socketType = "unixpacket"
	maxMessage = 128 << 10
	maxFiles   = 3
)

// request has a command and the nodes that may run it, or a port of one node, or asks for the secrets.
type request struct {
	Secrets bool

	Command *Command
	Nodes   []string

	Node     string
	Protocol string
	Port     int
}

// reply answers a request. A second one follows when a command has ended.
type reply struct {
	Err  string
	Code int // the exit code
}

// Address names the socket of a cluster.
type Address string

// Listen opens a socket for [Serve]. It returns a file, which a child in another network namespace can inherit.
func Listen() (*os.File, Address, error) {
	name := "@whitewater-" + rand.Text()
	l, err := net.ListenUnix(socketType, &net.UnixAddr{Name: name})
	if err != nil {
		return nil, "", err
	}
	file, err := l.File()
	return file, Address(name), errors.Join(err, l.Close())
}

// peer is one end of a connection.
type peer struct{ *net.UnixConn }

var errOtherUser = errors.New("the system belongs to another user: run this command as the user who started it")

// check returns an error unless the other end is a process of this user.
func (p peer) check(user int) error {
	return descriptor.Use(p, func(fd int) error {
		other, err := unix.GetsockoptUcred(fd, unix.SOL_SOCKET, unix.SO_PEERCRED)
		if err == nil && int(other.Uid) != user {
			return errOtherUser
		}
		return err
	})
}

// send sends a value and files. It closes the files.
func (p peer) send(value any, files ...*os.File) error {
	defer closeAll(files)
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	if len(text) > maxMessage {
		return fmt.Errorf("the command and its variables take more than %d KiB: pass long texts on standard input", maxMessage>>10)
	}
	var rights []byte
	for _, file := range files {
		rights = append(rights, unix.UnixRights(int(file.Fd()))...)
	}
	_, _, err = p.WriteMsgUnix(text, rights, nil)
	return err
}

// receive reads a value, and returns the files that came with it. They support deadlines.
func (p peer) receive(into any) (files []*os.File, err error) {
	text, rights := make([]byte, maxMessage), make([]byte, unix.CmsgSpace(4*maxFiles))
	n, rightsSize, _, _, err := p.ReadMsgUnix(text, rights)
	if err != nil {
		return nil, err
	}
	messages, err := unix.ParseSocketControlMessage(rights[:rightsSize])
	for _, m := range messages {
		numbers, _ := unix.ParseUnixRights(&m) // other kinds of message have no files
		for _, fd := range numbers {
			err = errors.Join(err, unix.SetNonblock(fd, true))
			files = append(files, os.NewFile(uintptr(fd), "node"))
		}
	}
	if err = errors.Join(err, json.Unmarshal(text[:n], into)); err != nil {
		closeAll(files)
		return nil, err
	}
	return files, nil
}

func closeAll(files []*os.File) {
	for _, file := range files {
		_ = file.Close() // pipes, sockets and terminals report nothing here
	}
}

// connect returns a connection that ends with ctx. The caller must cancel that.
func (a Address) connect(ctx context.Context) (peer, error) {
	conn, err := net.DialUnix(socketType, nil, &net.UnixAddr{Name: string(a)})
	if err != nil {
		return peer{}, fmt.Errorf("the system cannot be reached (%w): run this command on the host or in the container where it was started", err)
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	return peer{conn}, peer{conn}.check(os.Geteuid())
}

// await returns the server's next reply, with its error as an error.
func (p peer) await() (code int, files []*os.File, err error) {
	var r reply
	if files, err = p.receive(&r); err != nil {
		return 0, nil, fmt.Errorf("the system has stopped: %w", err)
	}
	if r.Err != "" {
		return r.Code, nil, errors.New(r.Err)
	}
	return r.Code, files, nil
}

// open sends a request whose reply is one file, and calls use with that.
func (a Address) open(ctx context.Context, r request, use func(*os.File) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	p, err := a.connect(ctx)
	if err != nil {
		return err
	}
	if err := p.send(r); err != nil {
		return err
	}
	_, files, err := p.await()
	defer closeAll(files)
	if len(files) != 1 {
		return cmp.Or(err, errNoFiles)
	}
	return use(files[0])
}

// Dial connects to a TCP or UDP port of a node on a machine. No network fault hits the connection.
func (a Address) Dial(ctx context.Context, protocol, node string, port int) (conn net.Conn, err error) {
	err = a.open(ctx, request{Node: node, Protocol: protocol, Port: port}, func(socket *os.File) (err error) {
		conn, err = net.FileConn(socket)
		return err
	})
	return conn, err
}

// Secrets returns the secrets of the system, so that the caller can hide them. The logs of running nodes still have them.
func (a Address) Secrets(ctx context.Context) (all map[string]string, err error) {
	err = a.open(ctx, request{Secrets: true}, func(pipe *os.File) error { return json.NewDecoder(pipe).Decode(&all) })
	return all, err
}

// errNoFiles means that the kernel has dropped the files of a reply.
var errNoFiles = errors.New("too many files are open: raise ulimit -n")
