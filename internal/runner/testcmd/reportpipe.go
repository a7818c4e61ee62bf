package testcmd

import (
	"bytes"
	"errors"
	"io"
	"os"
	"syscall"
	"time"

	"whitewater/internal/evidence/suite"
)

// reportPipe is a named pipe that takes the place of pytest's report during one try. In a file, each call of pytest would overwrite the
// report of the one before.
type reportPipe struct {
	path string

	reader, keeper *os.File      // while the keeper is open, the reader waits for a further call
	done           chan struct{} // nil: the file system has no pipes, so pytest writes a file

	text  []byte // set when done is closed, like the next field
	isCut bool
}

func openReportPipe(path string) *reportPipe {
	p := &reportPipe{path: path}
	if p.open() != nil {
		_ = os.Remove(path) // pytest would wait for a reader
		return p
	}
	p.done = make(chan struct{})
	go p.read()
	return p
}

func (p *reportPipe) open() error {
	err := errors.Join(os.RemoveAll(p.path), syscall.Mkfifo(p.path, 0o600))
	if err != nil {
		return err
	}
	p.keeper, err = os.OpenFile(p.path, os.O_RDWR|syscall.O_NOFOLLOW, 0)
	if err != nil {
		return err
	}
	_ = p.keeper.Chmod(0o622) // only a service with a user of its own needs that, and pytest says so
	p.reader, err = os.OpenFile(p.path, os.O_RDONLY|syscall.O_NOFOLLOW, 0)
	if err != nil {
		return errors.Join(err, p.keeper.Close())
	}
	return nil
}

// read ignores errors: a report that they cut short is named as damaged.
func (p *reportPipe) read() {
	defer close(p.done)
	p.text, _ = io.ReadAll(io.LimitReader(p.reader, mostReportBytes))
	rest, _ := io.Copy(io.Discard, p.reader)
	p.isCut = rest > 0
}

// end removes the pipe, and returns the report of each call.
func (p *reportPipe) end() (reports []suite.Report) {
	const patience = 5 * time.Second // with a process that has outlived the suite, and keeps the pipe open
	const declaration = "<?xml "
	defer os.Remove(p.path)
	if p.done == nil {
		return reportsIn(p.path).readSince(nil)
	}
	_ = p.keeper.Close() // nothing was written
	_ = p.reader.SetReadDeadline(time.Now().Add(patience))
	<-p.done
	_ = p.reader.Close()
	for text := range bytes.SplitSeq(p.text, []byte(declaration)) {
		if len(text) > 0 {
			reports = append(reports, suite.Report{Name: pytestReport, Text: append([]byte(declaration), text...)})
		}
	}
	if p.isCut {
		reports[len(reports)-1].Err = tooLarge()
	}
	return reports
}
