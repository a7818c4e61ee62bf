package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/rpc"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"time"
)

// member is one member of a library's cluster, in this process. Its operations fail unless it leads.
type member interface {
	store
	leads() bool
}

// libraries has the function that starts a member, by the name of the library.
var libraries = map[string]func(node int, dir string, addresses []string) (member, error){
	inProcess:        startRaft,
	"hashicorp/raft": startHashicorp,
	"dragonboat":     startDragonboat,
}

// libraryOf measures a library. Its members are processes of this program, which calls them through their standard input and output.
func libraryOf(name string) system {
	return system{name, func(context.Context) (*cluster, error) {
		program, err := os.Executable()
		if err != nil {
			return nil, err
		}
		addresses, err := reserveAddresses(nodes)
		if err != nil {
			return nil, err
		}
		t := &members{}
		c, err := launch(func(node int, dir string) (*exec.Cmd, error) {
			p := exec.Command(program, append([]string{"member", name, fmt.Sprint(node), dir}, addresses...)...)
			in, err := p.StdinPipe()
			if err != nil {
				return nil, err
			}
			out, err := p.StdoutPipe()
			t.processes = append(t.processes, rpc.NewClient(pipes{out, in}))
			return p, err
		})
		if err != nil {
			return nil, err
		}
		c.connect = func(int) (target, error) { return t, nil }
		c.leader = func(context.Context) (int, error) { return t.leader, nil }
		return c, nil
	}}
}

type pipes struct {
	io.Reader
	io.WriteCloser
}

// members is the target for a library. It runs each load in the leader's process.
type members struct {
	processes []*rpc.Client
	leader    int // in the last load
}

// work sends the load to all members. The leader runs it.
func (t *members) work(ctx context.Context, l Load) (Measured, error) {
	var calls []*rpc.Call
	done := make(chan *rpc.Call, nodes)
	for _, process := range t.processes {
		calls = append(calls, process.Go("Member.Work", l, new(Measured), done))
	}
	var errs []error
	for range calls {
		select {
		case call := <-done:
			node := slices.Index(calls, call)
			if call.Error == nil {
				t.leader = node
				return *call.Reply.(*Measured), nil
			}
			if _, answered := errors.AsType[rpc.ServerError](call.Error); !answered {
				call.Error = fmt.Errorf("its process has ended: %w", call.Error)
			}
			errs = append(errs, fmt.Errorf("node %d: %w", node, call.Error))
		case <-ctx.Done():
			return Measured{}, errors.Join(append(errs, ctx.Err())...)
		}
	}
	return Measured{}, errors.Join(errs...)
}

// close has nothing to do: the pipes close when the processes end.
func (t *members) close() error { return nil }

// Member is the RPC service of a member's process. members.work calls it.
type Member struct{ member }

// runMember runs one member until the other end of the pipes is closed. The arguments are those that libraryOf gives.
func runMember(arguments []string) error {
	if len(arguments) != 3+nodes || libraries[arguments[0]] == nil {
		return fmt.Errorf("member %q: only bench itself starts members", arguments)
	}
	node, err := strconv.Atoi(arguments[1])
	if err != nil {
		return err
	}
	calls := pipes{os.Stdin, os.Stdout}
	os.Stdout = os.Stderr // for libraries that print
	m, err := libraries[arguments[0]](node, arguments[2], arguments[3:])
	if err != nil {
		return err
	}
	server := rpc.NewServer()
	if err := server.Register(&Member{m}); err != nil {
		return err
	}
	server.ServeConn(calls)
	return nil
}

// Work runs a load if this member is the leader. It waits up to the timeout of one attempt for the member to become leader.
func (m *Member) Work(l Load, result *Measured) (err error) {
	for began := time.Now(); !m.leads(); time.Sleep(time.Millisecond) {
		if time.Since(began) > attempt {
			return errors.New("does not lead")
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), l.Duration+patience)
	defer cancel()
	*result, err = l.run(ctx, m)
	return err
}
