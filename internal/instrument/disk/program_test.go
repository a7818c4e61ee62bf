//go:build linux && (amd64 || arm64)

package disk

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

const scriptFlag = "--script"

// runScript carries out operations in the current directory, each an argument such as "append file text". It prints the errors and
// waits to be killed.
func runScript(args []string) {
	runtime.LockOSThread()
	var errs []string
	for _, line := range args {
		if err := perform(append(strings.Fields(line), "", "")); err != nil {
			errs = append(errs, line+": "+err.Error())
		}
	}
	fmt.Println("done " + strings.Join(errs, "; "))
	_, _ = io.Copy(io.Discard, os.Stdin)
}

func perform(words []string) error {
	name, text := words[1], words[2]
	with := func(flags int, do func(f *os.File) error) error {
		f, err := os.OpenFile(name, os.O_RDWR|flags, 0o644)
		if err != nil {
			return err
		}
		return errors.Join(do(f), f.Close())
	}
	write := func(f *os.File) error { _, err := f.WriteString(text); return err }
	switch words[0] {
	case "thread": // carries out the rest on a thread that makes no other call
		done := make(chan error)
		go func() {
			runtime.LockOSThread()
			done <- perform(words[1:])
			select {}
		}()
		return <-done
	case "put":
		return performPut(name, text, words[3:])
	case "dial": // and expect a text
		c, err := net.Dial("tcp", name)
		if err != nil {
			return err
		}
		defer c.Close()
		if got, err := io.ReadAll(c); err != nil || string(got) != text {
			return fmt.Errorf("got %q (%w)", got, err)
		}
		return nil
	case "dial-udp":
		c, err := net.Dial("udp", name)
		if err != nil {
			return err
		}
		defer c.Close()
		if c.RemoteAddr().String() != name {
			return fmt.Errorf("connected to %s", c.RemoteAddr())
		}
		return nil
	case "create":
		return with(os.O_CREATE|os.O_TRUNC, func(*os.File) error { return nil })
	case "append":
		return with(os.O_CREATE|os.O_APPEND, write)
	case "append-synced":
		return with(os.O_CREATE|os.O_APPEND, func(f *os.File) error { return errors.Join(write(f), unix.Fdatasync(int(f.Fd()))) })
	case "append-sync":
		return with(os.O_CREATE|os.O_APPEND|os.O_SYNC, write)
	case "append-vector": // byte by byte
		return with(os.O_CREATE|os.O_APPEND, func(f *os.File) error {
			_, err := unix.Writev(int(f.Fd()), vector(text))
			return err
		})
	case "append-copy": // with copy_file_range, if that is allowed
		return with(os.O_CREATE, func(f *os.File) error {
			_, err := f.Seek(0, io.SeekEnd)
			source, openErr := os.CreateTemp("", "source")
			if err := errors.Join(err, openErr); err != nil {
				return err
			}
			_, err = source.WriteString(text)
			_, seekErr := source.Seek(0, io.SeekStart)
			_, copyErr := io.Copy(f, source)
			return errors.Join(err, seekErr, copyErr, source.Close(), os.Remove(source.Name()))
		})
	case "overwrite":
		return with(0, func(f *os.File) error { _, err := f.WriteAt([]byte(text), 1); return err })
	case "overwrite-vector":
		return with(0, func(f *os.File) error { _, err := unix.Pwritev(int(f.Fd()), vector(text), 1); return err })
	case "direct":
		return with(os.O_CREATE|unix.O_DIRECT, func(f *os.File) error {
			block, err := unix.Mmap(-1, 0, pageSize, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANONYMOUS|unix.MAP_PRIVATE)
			if err != nil {
				return err
			}
			_, err = f.Write(block)
			return errors.Join(err, unix.Munmap(block))
		})
	case "map": // writes through a shared mapping
		return with(0, func(f *os.File) error {
			page, err := unix.Mmap(int(f.Fd()), 0, len(text), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
			if err != nil {
				return err
			}
			copy(page, text)
			return errors.Join(unix.Msync(page, unix.MS_SYNC), unix.Munmap(page))
		})
	case "allocate":
		return with(os.O_CREATE, func(f *os.File) error { return unix.Fallocate(int(f.Fd()), 0, 0, 2*pageSize) })
	case "truncate":
		return os.Truncate(name, 2)
	case "ftruncate":
		return with(0, func(f *os.File) error { return f.Truncate(2) })
	case "sync":
		return with(0, (*os.File).Sync)
	case "datasync":
		return with(0, func(f *os.File) error { return unix.Fdatasync(int(f.Fd())) })
	case "sync-dir":
		dir, err := os.Open(name)
		if err != nil {
			return err
		}
		return errors.Join(dir.Sync(), dir.Close())
	case "sync-all":
		unix.Sync()
		return nil
	case "rename":
		return os.Rename(name, text)
	case "rename-noreplace":
		return unix.Renameat2(unix.AT_FDCWD, name, unix.AT_FDCWD, text, unix.RENAME_NOREPLACE)
	case "link":
		return os.Link(name, text)
	case "symlink":
		return os.Symlink(name, text)
	case "remove":
		return os.Remove(name)
	case "mkdir":
		return os.Mkdir(name, 0o755)
	case "aio":
		return performAIO(name, text)
	case "io_uring":
		_, _, errno := unix.Syscall(unix.SYS_IO_URING_SETUP, 1, 0, 0)
		return errno
	}
	return performRare(words[0], name, text)
}

func vector(text string) [][]byte {
	var parts [][]byte
	for i := range text {
		parts = append(parts, []byte{text[i]})
	}
	return parts
}

// running is a started program.
type running struct {
	cmd *exec.Cmd
	out *bufio.Reader
}

// fataler is a testing.T or a rapid.T.
type fataler interface {
	Helper()
	Fatal(args ...any)
}

// start runs the test program in a directory. Without a disk, its operations are not observed.
func start(t fataler, d *Disk, dir string, operations ...string) *running {
	t.Helper()
	cmd := exec.Command("/proc/self/exe", append([]string{scriptFlag}, operations...)...)
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	_, err := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(err, outErr); err != nil {
		t.Fatal(err)
	}
	begin := cmd.Start
	if d != nil {
		begin = func() error { return d.Start(cmd) }
	}
	if err := begin(); err != nil {
		t.Fatal(err)
	}
	return &running{cmd, bufio.NewReader(out)}
}

// errors waits until the program has carried out its operations, and returns their errors.
func (r *running) errors(t fataler) string {
	t.Helper()
	line, err := r.out.ReadString('\n')
	if err != nil {
		t.Fatal(line, err)
	}
	return strings.TrimSpace(strings.TrimPrefix(line, "done"))
}

func (r *running) kill(t fataler) {
	t.Helper()
	if err := r.cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = r.cmd.Wait() // killed
}

// script carries out operations, kills the program, and returns the errors.
func script(t fataler, d *Disk, dir string, operations ...string) string {
	t.Helper()
	p := start(t, d, dir, operations...)
	errs := p.errors(t)
	p.kill(t)
	return errs
}

// newDisk returns a disk for a new directory.
func newDisk(t *testing.T) (d *Disk, dir string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "data")
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	d, err := New(dir)
	if err != nil {
		t.Fatal(err)
	}
	return d, dir
}

// contents returns every file below a directory, every symbolic link with its target, and every directory with a slash.
func contents(t fataler, root string) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := filepath.WalkDir(root, func(path string, e fs.DirEntry, err error) error {
		if err != nil || path == root {
			return err
		}
		name := path[len(root)+1:]
		switch {
		case e.IsDir():
			all[name+"/"] = ""
		case e.Type() == os.ModeSymlink:
			all[name], err = os.Readlink(path)
		default:
			var text []byte
			text, err = os.ReadFile(path)
			all[name] = string(text)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// awaitHits waits until faults have affected n operations.
func awaitHits(t *testing.T, d *Disk, n int64) {
	t.Helper()
	for deadline := time.After(10 * time.Second); d.Hits() < n; {
		select {
		case <-time.After(time.Millisecond):
		case <-deadline:
			t.Fatalf("%d operations met the fault, want %d", d.Hits(), n)
		}
	}
}
