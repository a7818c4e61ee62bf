package chaostest

import (
	"bytes"
	"log/slog"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"testing"

	"whitewater/internal/base/plural"
	"whitewater/pkg/chaos"
)

const seedVariable = "CHAOSTEST_SEED"

// NewServer returns a proxy without links, which is closed at the end of the test. With seed 0 it uses CHAOSTEST_SEED, or a random seed.
// Without a Logger, the log is printed if the test fails.
func NewServer(t testing.TB, opts chaos.Options) *chaos.Server {
	t.Helper()
	if opts.Seed == 0 {
		opts.Seed = seed(t)
	}
	kept := &tail{}
	if opts.Logger == nil {
		opts.Logger = slog.New(slog.NewTextHandler(kept, &slog.HandlerOptions{Level: slog.LevelDebug}))
	}
	server := chaos.NewServer(opts)
	t.Cleanup(func() {
		if err := server.Close(); err != nil {
			t.Errorf("close the proxy: %v", err)
		}
		if t.Failed() {
			t.Logf("the proxy's seed is %d: set %s to it to repeat the random decisions; its log:\n%s", opts.Seed, seedVariable, kept.String())
		}
	})
	return server
}

// seed returns CHAOSTEST_SEED, or a random seed.
func seed(t testing.TB) uint64 {
	t.Helper()
	text := os.Getenv(seedVariable)
	if text == "" {
		return rand.Uint64()
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil || n == 0 {
		t.Fatalf("%s %q: must be a whole number from 1 to 18446744073709551615, or unset for a random seed", seedVariable, text)
	}
	return n
}

// maxTailBytes is how much of a log is kept.
const maxTailBytes = 256 << 10

// tail keeps the last lines that are written to it. Each Write must be one line.
type tail struct {
	mu      sync.Mutex // guards the fields below
	text    bytes.Buffer
	dropped int // number of old lines that were removed
}

// Write implements io.Writer.
func (k *tail) Write(line []byte) (int, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.text.Write(line)
	for k.text.Len() > maxTailBytes {
		if _, err := k.text.ReadBytes('\n'); err != nil {
			break
		}
		k.dropped++
	}
	return len(line), nil
}

// String returns the kept lines.
func (k *tail) String() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.dropped == 0 {
		return k.text.String()
	}
	return "(" + plural.Count(k.dropped, "line") + " before)\n" + k.text.String()
}
