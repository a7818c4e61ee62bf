package faketime

import (
	"debug/buildinfo"
	"debug/elf"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/instrument/clock"
)

// installed returns the paths of libfaketime, in the build for programs with threads.
func installed() []string {
	paths, _ := filepath.Glob("/usr/lib/*/faketime/libfaketimeMT.so.1") // the pattern is valid
	return paths
}

// Examine returns why libfaketime would not act on the program in a file; nil if it would.
func Examine(path string) error {
	err := examineProgram(filepath.Base(path), path)
	if err == nil && len(installed()) == 0 {
		return errors.New("the library libfaketime is missing: apt-get install faketime")
	}
	return err
}

func examineProgram(name, path string) error {
	if _, err := buildinfo.ReadFile(path); err == nil {
		return fmt.Errorf("%s is written in Go, and reads the clock without the C library", name)
	}
	program, err := elf.Open(path)
	if err != nil {
		return nil // a script; its interpreter uses the C library
	}
	defer program.Close()
	libraries, err := program.ImportedLibraries()
	if err != nil || len(libraries) == 0 {
		return fmt.Errorf("%s does not use the C library", name)
	}
	for library, why := range map[string]string{
		"libjemalloc": "uses jemalloc, which hangs with libfaketime",
		"libjli":      "runs Java, whose timers are wrong with libfaketime",
	} {
		if slices.ContainsFunc(libraries, func(used string) bool { return strings.HasPrefix(used, library) }) {
			return fmt.Errorf("%s %s", name, why)
		}
	}
	symbols, _ := program.DynamicSymbols() // a program without any has no such allocator
	if slices.ContainsFunc(symbols, func(s elf.Symbol) bool { return strings.HasPrefix(s.Name, "TCMalloc") }) {
		return fmt.Errorf("%s uses TCMalloc, which hangs with libfaketime", name)
	}
	return nil
}

// Clock is a wall clock that can jump. Its methods are those of [clock.Clock].
type Clock struct {
	watch  *host.Watch
	file   string // has the offset in seconds
	offset time.Duration
}

// New returns a clock with the true time. It needs a folder of its own, so that each read there is a look at the clock.
func New(dir string) (*Clock, error) {
	c := &Clock{file: filepath.Join(dir, "offset")}
	err := errors.Join(os.MkdirAll(dir, 0o755), c.Jump(0))
	if err == nil {
		c.watch, err = host.WatchReads(dir)
	}
	return c, err
}

// Variables returns what a command needs in its environment to follow the clock.
func (c *Clock) Variables() []string {
	variables := []string{"FAKETIME_TIMESTAMP_FILE=" + c.file, "FAKETIME_NO_CACHE=1", "FAKETIME_DONT_FAKE_MONOTONIC=1"}
	for _, library := range installed() {
		variables = append(variables, "LD_PRELOAD="+library)
	}
	return variables
}

// Jump replaces the file atomically, so that the node never reads half of it.
func (c *Clock) Jump(by time.Duration) error {
	c.offset += by
	if err := os.WriteFile(c.file+".new", fmt.Appendf(nil, "%+.3f", c.offset.Seconds()), 0o644); err != nil {
		return err
	}
	defer c.watch.Used() // these reads may have found the old time
	return os.Rename(c.file+".new", c.file)
}

func (c *Clock) Reads() clock.Reads {
	used := c.watch.Used()
	return clock.Reads{Wall: used, Any: used}
}

func (*Clock) SetRate(float64) error {
	return errors.New("it cannot drift on this machine: see harness doctor")
}
func (*Clock) Reboot() error  { return nil }
func (c *Clock) Close() error { return c.watch.Close() }
