package capacity

import (
	"os"
	"path/filepath"
	"testing"
)

func TestParallel(t *testing.T) {
	t.Parallel()
	for want, given := range map[int]map[string]string{
		32: {"v2/job/cpu.max": "max 100000", "v1/cpu.cfs_quota_us": "-1", "v1/cpu.cfs_period_us": "100000"},
		3:  {"v2/job/cpu.max": "150000 100000"},
		2:  {"v2/job/task/memory.max": "1073741824"},
		4:  {"v1/cpu.cfs_quota_us": "200000", "v1/cpu.cfs_period_us": "100000"},
		1:  {"v1/memory.limit_in_bytes": "1000000"},
		6:  {"SLURM_CPUS_PER_TASK": "6", "SLURM_MEM_PER_CPU": "512"},
	} {
		root := t.TempDir()
		given["proc/1/cgroup"] = "3:cpu,memory:/box\n0::/job/task\n"
		given["proc/1/mountinfo"] = "1 0 0:1 /box /v1 rw - cgroup cgroup rw,cpu,memory\n2 0 0:2 / /v2 rw - cgroup2 cgroup2 rw\n"
		for name, text := range given {
			if path := filepath.Join(root, name); os.MkdirAll(filepath.Dir(path), 0o755) != nil || os.WriteFile(path, []byte(text), 0o644) != nil {
				t.Fatal("cannot write", path)
			}
		}
		if err := os.Symlink("1", root+"/proc/self"); err != nil {
			t.Fatal(err)
		}
		if got := (Host{Root: root, CPUs: 16, Getenv: func(name string) string { return given[name] }}).Parallel(); got != want {
			t.Errorf("%v: %d runs, want %d", given, got, want)
		}
	}
}
