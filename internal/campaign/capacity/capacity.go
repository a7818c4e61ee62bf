package capacity

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/procfs"
)

// MemoryPerRun is the number of bytes that one run is assumed to need.
const MemoryPerRun = 512 << 20

// Host is where the limits are read.
type Host struct {
	Root   string // stands before /proc and /sys
	CPUs   int    // the number that the affinity allows
	Getenv func(string) string
}

// pool is one limit. For processors, size is their number, and used counts seconds of work. For memory, both are bytes.
type pool struct{ size, used float64 }

// Parallel returns the number of runs at a time: two for each processor, because a run mostly waits, as far as the memory lasts.
func (h Host) Parallel() int {
	cpus, memory := h.pools()
	runs := 2 * float64(h.CPUs)
	for _, p := range cpus {
		runs = min(runs, 2*p.size)
	}
	for _, p := range memory {
		runs = min(runs, p.size/MemoryPerRun)
	}
	return max(1, int(runs))
}

// pools returns all limits that can be read.
func (h Host) pools() (cpus, memory []pool) {
	proc, err := procfs.NewFS(h.Root + "/proc")
	if err != nil {
		return nil, nil
	}
	var busy, taken float64
	if stat, err := proc.Stat(); err == nil {
		c := stat.CPUTotal
		busy = c.User + c.Nice + c.System + c.IRQ + c.SoftIRQ + c.Steal + c.Iowait
		cpus = append(cpus, pool{float64(h.CPUs), busy})
	}
	if m, err := proc.Meminfo(); err == nil && m.MemTotalBytes != nil && m.MemAvailableBytes != nil {
		taken = float64(*m.MemTotalBytes - *m.MemAvailableBytes)
		memory = append(memory, pool{float64(*m.MemTotalBytes), taken})
	}
	for _, dir := range h.cgroups(proc) {
		cpus = append(cpus,
			pool{field(dir, "cpu.max", "", 0) / field(dir, "cpu.max", "", 1), field(dir, "cpu.stat", "usage_usec", 1) / 1e6},
			pool{field(dir, "cpu.cfs_quota_us", "", 0) / field(dir, "cpu.cfs_period_us", "", 0), orElse(field(dir, "cpuacct.usage", "", 0)/1e9, busy)})
		used := field(dir, "memory.current", "", 0) - field(dir, "memory.stat", "inactive_file", 1)
		memory = append(memory, pool{field(dir, "memory.max", "", 0), used}, pool{field(dir, "memory.high", "", 0), used},
			pool{field(dir, "memory.limit_in_bytes", "", 0), field(dir, "memory.usage_in_bytes", "", 0) - field(dir, "memory.stat", "total_inactive_file", 1)})
	}
	// Slurm need not enforce what a job has asked for. The use of the whole machine then counts against it.
	jobCPUs := orElse(number(h.Getenv("SLURM_CPUS_PER_TASK")), number(h.Getenv("SLURM_CPUS_ON_NODE")))
	jobMemory := orElse(number(h.Getenv("SLURM_MEM_PER_NODE")), jobCPUs*number(h.Getenv("SLURM_MEM_PER_CPU"))) * (1 << 20)
	return with(cpus, pool{jobCPUs, busy}), with(memory, pool{jobMemory, taken})
}

// with returns the pools that have a limit, and a further one if it is smaller than all of them.
func with(pools []pool, further pool) []pool {
	pools = slices.DeleteFunc(pools, func(p pool) bool { return orElse(p.size, 0) == 0 })
	if further.size > 0 && !slices.ContainsFunc(pools, func(p pool) bool { return p.size <= further.size }) {
		return append(pools, further)
	}
	return pools
}

// cgroups returns the folders of this process's cgroups of both versions, and of their parents.
func (h Host) cgroups(proc procfs.FS) (dirs []string) {
	self, err := proc.Self()
	if err != nil {
		return nil
	}
	groups, _ := self.Cgroups() // without them, there is no limit to see
	mounts, _ := self.MountInfo()
	for _, m := range mounts {
		for _, g := range groups {
			controls := slices.ContainsFunc(g.Controllers, func(name string) bool { _, ok := m.SuperOptions[name]; return ok })
			below, err := filepath.Rel(m.Root, g.Path)
			if mounted := m.FSType == "cgroup2" && g.HierarchyID == 0 || m.FSType == "cgroup" && controls; !mounted || err != nil || !filepath.IsLocal(below) {
				continue
			}
			for ; below != "."; below = filepath.Dir(below) {
				dirs = append(dirs, filepath.Join(h.Root, m.MountPoint, below))
			}
			dirs = append(dirs, filepath.Join(h.Root, m.MountPoint))
		}
	}
	return dirs
}

// field returns a number in the first line of a file, or in the line that begins with a key. It returns 0 if there is none, as for "max".
func field(dir, name, key string, i int) float64 {
	text, _ := os.ReadFile(filepath.Join(dir, name))
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > i && (key == "" || words[0] == key) {
			return number(words[i])
		}
	}
	return 0
}

func number(text string) float64 {
	n, _ := strconv.ParseFloat(text, 64)
	return n
}

func orElse(n, other float64) float64 {
	if n > 0 {
		return n
	}
	return other
}
