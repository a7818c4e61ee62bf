package link

import (
	"fmt"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
)

// Removing a link costs the same however many others there are: thousands are removed at once when the process ends.
func TestMetrics_ManyLinksGoQuickly(t *testing.T) {
	registry := prometheus.NewRegistry()
	v := newVectors(registry)
	links := make([]*linkMetrics, 2000)
	start := processorTime(t)
	for i := range links {
		links[i] = v.addLink(fmt.Sprint("link", i), 64)
	}
	added := processorTime(t) - start
	start = processorTime(t)
	for _, l := range links {
		l.remove()
	}
	if removed := processorTime(t) - start; removed > 5*added {
		t.Errorf("%d links came in %v, but went in %v", len(links), added, removed)
	}
	if n, err := testutil.GatherAndCount(registry, "chaosproxy_connections_total", "chaosproxy_frames_total", "chaosproxy_frames_affected_total"); n != 0 || err != nil {
		t.Errorf("%d series stay, %v", n, err)
	}
}

// processorTime returns the CPU time that this process has used. It does not grow while the process waits for a CPU.
func processorTime(t *testing.T) time.Duration {
	t.Helper()
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		t.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
