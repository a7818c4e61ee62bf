package logwriter

import (
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Streams are the standard output and the standard error of a server.
type Streams struct{ Out, Err *Writer }

// Standard wraps a server's streams. From now on, the process survives the end of their readers.
func Standard(stdout, stderr io.Writer) Streams {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // unlike signal.Ignore, this is not inherited
	options := Options{Patience: 20 * time.Millisecond, Linger: 2 * time.Second, MaxBytes: 1 << 20}
	return Streams{New(stdout, options), New(stderr, options)}
}

// Close writes the last lines. There is no place left to report a loss.
func (s Streams) Close() {
	closed := make(chan error)
	go func() { closed <- s.Out.Close() }()
	_ = s.Err.Close()
	<-closed
}

// Metrics returns the counters of both streams.
func (s Streams) Metrics(program string) []prometheus.Collector {
	return []prometheus.Collector{Metric(program, "stdout", s.Out), Metric(program, "stderr", s.Err)}
}

// Metric returns the counter of the lines that one log of a program has lost. w may be nil.
func Metric(program, output string, w *Writer) prometheus.Collector {
	return prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name:        program + "_dropped_lines_total",
		Help:        "Lines that were dropped, because their destination failed or did not keep up.",
		ConstLabels: prometheus.Labels{"output": output},
	}, func() float64 { return float64(w.Dropped()) })
}
