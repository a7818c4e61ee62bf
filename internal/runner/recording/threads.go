package recording

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"
)

// threadTime is how long a thread has run, and how long it has waited for a processor.
type threadTime struct{ ran, waited time.Duration }

// threadTimes returns the times of all threads of processes and their descendants, by their folder in /proc.
func threadTimes(processes []int) map[string]threadTime {
	all := map[string]threadTime{}
	for i := 0; i < len(processes); i++ {
		threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", processes[i])) // the pattern is valid
		for _, thread := range threads {
			var t threadTime
			text, _ := os.ReadFile(thread + "/schedstat") // a thread that has ended has no times
			if _, err := fmt.Sscan(string(text), &t.ran, &t.waited); err == nil {
				all[thread] = t
			}
			text, _ = os.ReadFile(thread + "/children")
			for _, word := range strings.Fields(string(text)) {
				if child, err := strconv.Atoi(word); err == nil {
					processes = append(processes, child)
				}
			}
		}
	}
	return all
}

// lostToOthers returns the longest time that one thread waited for a processor within a period. It leaves out the share of the processors
// that these threads used themselves, so a node that spins does not excuse itself.
func lostToOthers(before, after map[string]threadTime, period time.Duration) time.Duration {
	var ran, waited time.Duration
	for thread, t := range after {
		ran += max(0, t.ran-before[thread].ran)
		waited = max(waited, t.waited-before[thread].waited)
	}
	processors := min(runtime.GOMAXPROCS(0), runtime.NumCPU())
	return max(0, min(waited, period-ran/time.Duration(processors)))
}
