package hunt

import (
	"context"
	"runtime"
	"time"

	"github.com/prometheus/procfs"

	"whitewater/internal/stage"
)

// AwaitIdle returns when half of the processors have been idle for some seconds, and half of the memory is free. Where that cannot be
// seen, it returns only with the context's error.
func AwaitIdle(ctx context.Context) error {
	const period = 3 * time.Second
	before, _ := usage()
	for {
		if err := stage.Sleep(ctx, period); err != nil {
			return err
		}
		// The work of the whole machine counts against our share of it, which is less in a container or a batch job.
		busy, roomy := usage()
		if roomy && busy-before < period.Seconds()*float64(runtime.GOMAXPROCS(0))/2 {
			return nil
		}
		before = busy
	}
}

// usage returns the seconds for which all processors have worked, and whether half of the memory is free.
func usage() (busy float64, roomy bool) {
	proc, err := procfs.NewDefaultFS()
	if err != nil {
		return 0, false
	}
	stat, statErr := proc.Stat()
	memory, err := proc.Meminfo()
	if statErr != nil || err != nil || memory.MemAvailable == nil || memory.MemTotal == nil {
		return 0, false
	}
	cpu := stat.CPUTotal
	return cpu.User + cpu.Nice + cpu.System + cpu.IRQ + cpu.SoftIRQ + cpu.Steal + cpu.Iowait, *memory.MemAvailable > *memory.MemTotal/2
}
