package logs

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"slices"
	"time"

	"whitewater/internal/base/secret"
	"whitewater/internal/runfolder"
)

// All is the value of Options.Tail that prints every line.
const All = -1

const followPause = 100 * time.Millisecond

// Options say which lines to print, and how.
type Options struct {
	Folder   string // has a folder for each node
	Nodes    []string
	Tail     int  // how many of each node's present lines, or All
	NoPrefix bool // lines do not begin with the name of their node
	Terminal bool // control characters are removed
	Secrets  secret.Hider
	Follow   func() bool // reports whether more lines may come; nil: print only the present ones
}

type printer struct {
	Options
	out   *bufio.Writer
	files []*file
	skip  map[string]int // lines that are still to be left out, by node
}

// Print prints the standard output and the standard error of nodes, in the order in which the harness saw them grow.
func Print(ctx context.Context, o Options, out io.Writer) (err error) {
	p := &printer{Options: o, out: bufio.NewWriter(out), skip: map[string]int{}}
	defer func() {
		for _, f := range p.files {
			p.endLine(f)
			err = errors.Join(err, f.Close())
		}
		err = cmp.Or(err, p.out.Flush())
	}()
	if err := errors.Join(p.openNew(), p.seekTails(), p.printDated()); err != nil {
		return err
	}
	for {
		more := o.Follow != nil && o.Follow() // asked first, so that the last lines are not missed
		err := p.openNew()
		for _, f := range p.files {
			err = errors.Join(err, p.printUpTo(f, math.MaxInt64))
		}
		if err = errors.Join(err, p.out.Flush()); err != nil || !more {
			return err
		}
		clear(p.skip)
		select {
		case <-time.After(followPause):
		case <-ctx.Done():
			return nil
		}
	}
}

func (p *printer) named(name string) *file {
	if i := slices.IndexFunc(p.files, func(f *file) bool { return f.name == name }); i >= 0 {
		return p.files[i]
	}
	return nil
}

// openNew opens the logs that have appeared since the last call.
func (p *printer) openNew() error {
	width := 0
	for _, node := range p.Nodes {
		width = max(width, len(node))
	}
	for _, node := range p.Nodes {
		for _, name := range slices.Backward(find(p.Folder, node)) { // stdout first
			if p.named(name) != nil {
				continue
			}
			opened, err := os.OpenInRoot(p.Folder, name)
			if err != nil {
				return err
			}
			f := &file{File: opened, name: name, node: node}
			if p.files = append(p.files, f); !p.NoPrefix {
				f.prefix = fmt.Sprintf("%-*s  | ", width, node)
			}
		}
	}
	return nil
}

// seekTails moves to the last lines of each file. A node has several files, so the oldest of these lines are skipped later.
func (p *printer) seekTails() error {
	if p.Tail == All {
		return nil
	}
	for _, node := range p.Nodes {
		p.skip[node] = -p.Tail
	}
	for _, f := range p.files {
		lines, err := f.seekTail(p.Tail)
		if err != nil {
			return err
		}
		p.skip[f.node] += lines
	}
	return nil
}

// printDated prints the output whose order has been recorded.
func (p *printer) printDated() (failed error) {
	err := runfolder.Each(&runfolder.Folder{Dir: p.Folder}, runfolder.PrintedFile, func(grown runfolder.Printed) {
		if f := p.named(grown.File); f != nil && failed == nil {
			failed = p.printUpTo(f, grown.Bytes)
		}
	})
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return errors.Join(err, failed)
}
