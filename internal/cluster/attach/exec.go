package attach

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"

	"whitewater/internal/base/descriptor"
)

// afterSignal plus the number of a signal is the exit code of a command that the signal has ended, as in a shell.
const afterSignal = 128

// Command is a program to run in a node. [host.Visit] describes the first fields.
type Command struct {
	Words     Texts
	User, Dir string
	Env       Texts
	Terminal  *Size // nil: it gets pipes
	Detach    bool  // it has no input and no output, and nobody waits for it
}

// Texts keep their bytes in JSON, even if these are not UTF-8.
type Texts []string

// MarshalJSON implements [json.Marshaler].
func (t Texts) MarshalJSON() ([]byte, error) {
	all := make([][]byte, len(t))
	for i, text := range t {
		all[i] = []byte(text)
	}
	return json.Marshal(all)
}

// UnmarshalJSON implements [json.Unmarshaler].
func (t *Texts) UnmarshalJSON(text []byte) error {
	var all [][]byte
	err := json.Unmarshal(text, &all)
	for _, one := range all {
		*t = append(*t, string(one))
	}
	return err
}

// Streams are the user's side of a command.
type Streams struct {
	In       io.Reader // a goroutine may still wait for it after the command has ended
	Out, Err io.Writer
}

// Exec runs a command in the first of the nodes that runs, and returns its exit code. With an error, the code is 127 if the program is
// missing, and otherwise 0. If ctx ends, the command is killed.
func (a Address) Exec(parent context.Context, nodes []string, c Command, s Streams) (int, error) {
	if len(c.Words) == 0 {
		return 0, errors.New("no command: write one after the service, such as sh")
	}
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	p, err := a.connect(ctx)
	if err != nil {
		return 0, err
	}
	if err := p.send(request{Nodes: nodes, Command: &c}); err != nil {
		return 0, err
	}
	code, files, err := p.await()
	defer closeAll(files)
	switch {
	case err != nil || c.Detach:
		return code, err
	case c.Terminal != nil && len(files) == 1:
		defer attach(s.In, files[0])()
		go func() { _, _ = io.Copy(files[0], s.In) }() // the command need not read all
		code, err = p.copyUntilExit(files, s.Out)
	case len(files) == maxFiles:
		go func() {
			_, _ = io.Copy(files[0], s.In)
			closeAll(files[:1])
		}()
		code, err = p.copyUntilExit(files[1:], s.Out, s.Err)
	default:
		return 0, errNoFiles
	}
	if parent.Err() != nil {
		return afterSignal + int(syscall.SIGINT), nil
	}
	return code, err
}

// copyUntilExit copies each output to its writer, and returns the exit code. It does not wait for children that keep an output open.
func (p peer) copyUntilExit(outputs []*os.File, to ...io.Writer) (int, error) {
	var copies errgroup.Group
	for i, from := range outputs {
		copies.Go(func() error {
			defer closeAll(outputs[i : i+1]) // after a failed write, the command must not block
			_, err := io.Copy(to[i], &output{file: from})
			return err
		})
	}
	code, _, err := p.await()
	for _, from := range outputs {
		_ = from.SetReadDeadline(time.Now()) // fails if all has been read
	}
	return code, errors.Join(err, copies.Wait())
}

// maxBuffered is the most that a pipe can hold.
const maxBuffered = 1 << 20

// output reads a pipe or a terminal. After the file's deadline, it still returns what the kernel has buffered.
type output struct {
	file *os.File
	late int // bytes that were read after the deadline
}

func (o *output) Read(p []byte) (int, error) {
	n, err := o.file.Read(p)
	if errors.Is(err, os.ErrDeadlineExceeded) && o.late < maxBuffered {
		err = descriptor.Use(o.file, func(fd int) (err error) {
			n, err = unix.Read(fd, p)
			return err
		})
		o.late += n
	}
	if err != nil || n == 0 { // a terminal reports its end as EIO
		return 0, io.EOF
	}
	return n, nil
}
