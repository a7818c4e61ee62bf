package container

import (
	"os"
	"path/filepath"
	"testing"
)

func TestMemoryAbove_CountsWhatACgroupCannotReclaim(t *testing.T) {
	proc := t.TempDir()
	for _, pid := range []string{"1", "2"} { // a parent and its fork
		for name, text := range map[string]string{
			"status":       "RssAnon:\t 100 kB\nRssFile:\t 900 kB\nRssShmem:\t 240 kB\n",
			"smaps_rollup": "Pss: 620 kB\nPss_Anon: 50 kB\nPss_File: 450 kB\nPss_Shmem: 120 kB\nLazyFree: 10 kB\n",
			"smaps": "7f00-7f10 rw-s 00000000 00:01 7    /dev/zero (deleted)\nRss: 40 kB\nPss: 20 kB\nPss_Dirty: 20 kB\n" +
				"7f20-7f30 rw-s 00000000 00:2a 9    /data/index\nRss: 200 kB\nPss: 100 kB\n",
		} {
			path := filepath.Join(proc, pid, name)
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	for limit, want := range map[int64]int64{119 << 10: 120 << 10, 120 << 10: 0, 1 << 20: 0} {
		if got := memoryAbove(proc, []int{1, 2, 3}, limit); got != want {
			t.Errorf("with the limit %d: %d, want %d", limit, got, want)
		}
	}
}

func TestAnnounceLimit_KeepsTheUsersOptionsLast(t *testing.T) {
	got := announceLimit([]string{"JAVA_TOOL_OPTIONS=-ea", "A=b", "JAVA_TOOL_OPTIONS=-Xmx1g"}, 512)
	if want := "JAVA_TOOL_OPTIONS=-XX:MaxRAM=512 -Xmx1g"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
