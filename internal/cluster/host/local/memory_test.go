package local

import (
	"os"
	"testing"
	"testing/fstest"
)

func TestOOMKills_ReadsEveryCounter(t *testing.T) {
	root := t.TempDir()
	err := os.CopyFS(root, fstest.MapFS{
		"proc/self/cgroup":                            {Data: []byte("4:memory:/old\n0::/new\n")},
		"proc/vmstat":                                 {Data: []byte("pgfault 9\noom_kill 1\n")},
		"sys/fs/cgroup/new/memory.events":             {Data: []byte("oom 7\noom_kill 2\n")},
		"sys/fs/cgroup/memory/old/memory.oom_control": {Data: []byte("oom_kill_disable 1\noom_kill 4\n")},
	})
	if got := oomKills(root); err != nil || got != 7 {
		t.Errorf("%d kills (%v), want 7", got, err)
	}
}
