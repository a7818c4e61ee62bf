package symbols

import "testing"

func TestPackageOf(t *testing.T) {
	for name, want := range map[string]string{
		"go.etcd.io/raft.(*raft).Step": "go.etcd.io/raft", "main.keys[a.org/b.T].func1": "main", "type..eq.a.org/b.T": "", "gogo": "",
	} {
		if got := packageOf(name); got != want {
			t.Errorf("%s is in %q, want %q", name, got, want)
		}
	}
}

func TestSourceName(t *testing.T) {
	for symbol, want := range map[string]string{
		"save.isra.0": "save", "_ZN3wal3Log6appendEPKc.constprop.0": "wal::Log::append",
		"_ZN3wal3Log6append17h0123456789abcdefE": "wal::Log::append", "_RNvNtCs1234_5store3wal6append": "store::wal::append",
	} {
		if got := sourceName(symbol); got != want {
			t.Errorf("%s is %q, want %q", symbol, got, want)
		}
	}
}
