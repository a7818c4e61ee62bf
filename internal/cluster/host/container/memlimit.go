package container

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"whitewater/internal/base/reexec"
	"whitewater/internal/cluster/host"
	"whitewater/internal/evidence/crash"
)

const (
	memoryInterval = 200 * time.Millisecond
	samplesPerList = 5 // listing the processes of a container costs much more than a sample
)

// limitedProcess is a main process that is killed, with all that it has started, when they exceed mem_limit.
type limitedProcess struct {
	host.Process
	limit    int64
	killedAt atomic.Int64 // the bytes in use when it was killed; 0: it was not
}

// limitMemory watches a process until it ends. A limit of 0 means none.
func limitMemory(p host.Process, limit int64) host.Process {
	if limit == 0 {
		return p
	}
	limited := &limitedProcess{Process: p, limit: limit}
	go limited.watch()
	return limited
}

// watch kills only after two samples in a row. One can count pages twice: during a vfork, or if a process forks or exits meanwhile.
func (p *limitedProcess) watch() {
	ticker := time.NewTicker(memoryInterval)
	defer ticker.Stop()
	var members []int
	wasOver := false
	for sample := 0; ; sample++ {
		select {
		case <-p.Exited():
			return
		case <-ticker.C:
		}
		if wasOver || sample%samplesPerList == 0 {
			members = slices.DeleteFunc(p.Members(), isHarness)
		}
		used := memoryAbove("/proc", members, p.limit)
		if used > 0 && wasOver {
			p.killedAt.Store(used)
			_ = p.Kill() // fails only if the processes cannot be signalled, which a later stop reports
			return
		}
		wasOver = used > 0
	}
}

// End reports a kill for memory as a crash, because it is the service's own fault.
func (p *limitedProcess) End() host.End {
	end := p.Process.End()
	if used := p.killedAt.Load(); used > 0 {
		said := fmt.Sprintf("out of memory: it exceeded its mem_limit of %d MiB", p.limit>>20)
		end.Exit = crash.Exit{Said: said, Text: fmt.Sprintf("%s, and was killed at %d MiB", said, used>>20)}
		end.Crashed, end.OutOfMemory = true, false
	}
	return end
}

// isHarness reports whether a process still runs the harness's code that enters the container.
func isHarness(pid int) bool {
	own, ownErr := os.Stat(reexec.Self)
	other, err := os.Stat(fmt.Sprintf("/proc/%d/exe", pid))
	return ownErr == nil && err == nil && os.SameFile(own, other)
}

// memoryAbove returns the bytes that processes use and that the kernel could not reclaim, or 0 if they are within a limit. Pages that
// several of them share count once. "proc" is the path of /proc.
func memoryAbove(proc string, pids []int, limit int64) int64 {
	read := func(pid int, name string) string {
		text, _ := os.ReadFile(fmt.Sprintf("%s/%d/%s", proc, pid, name)) // it may have ended
		return string(text)
	}
	var atMost, used int64
	for _, pid := range pids {
		status := read(pid, "status")
		atMost += bytesOf(status, "RssAnon:") + bytesOf(status, "RssShmem:")
	}
	if atMost <= limit { // the exact count makes the kernel walk all page tables
		return 0
	}
	for _, pid := range pids {
		totals := read(pid, "smaps_rollup")
		used += max(0, bytesOf(totals, "Pss_Anon:")-bytesOf(totals, "LazyFree:"))
		if bytesOf(totals, "Pss_Shmem:") > 0 {
			used += sharedBytes(read(pid, "smaps"))
		}
	}
	if used <= limit {
		return 0
	}
	return used
}

// bytesOf returns the value of a line such as "RssAnon: 12 kB"; 0 if there is none.
func bytesOf(text, name string) int64 {
	for line := range strings.Lines(text) {
		if value, found := strings.CutPrefix(line, name); found {
			kilobytes, _ := strconv.ParseInt(strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(value), "kB")), 10, 64)
			return kilobytes << 10
		}
	}
	return 0
}

var (
	mapping       = regexp.MustCompile(`^[0-9a-f]+-[0-9a-f]+ `)
	sharedMapping = regexp.MustCompile(`^\S+ ...s .* (/dev/zero|/dev/shm/|/SYSV|/memfd:|\[anon_shmem:)`)
)

// sharedBytes returns a process's share of its shared memory, given its smaps. Pss_Shmem would also count the files of an image and of
// volumes, if the host keeps them on a tmpfs.
func sharedBytes(smaps string) (bytes int64) {
	shared := false
	for line := range strings.Lines(smaps) {
		if mapping.MatchString(line) {
			shared = sharedMapping.MatchString(line)
		} else if shared {
			bytes += bytesOf(line, "Pss:")
		}
	}
	return bytes
}

// announceLimit returns the variable that tells a JVM of a limit, given the container's variables. Under Docker, a JVM sizes its heap by
// the limit of its cgroup. Without one, it would take a quarter of the host's memory before it collects garbage in earnest.
func announceLimit(variables []string, limit int64) string {
	const name = "JAVA_TOOL_OPTIONS="
	own := ""
	for _, variable := range variables {
		if value, found := strings.CutPrefix(variable, name); found {
			own = " " + value
		}
	}
	return fmt.Sprintf("%s-XX:MaxRAM=%d%s", name, limit, own)
}
