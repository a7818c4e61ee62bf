package launch

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/system"
)

// TestFindPrograms_OrderOfPath: the harness's own folder comes first only if PATH does not give it a place.
func TestFindPrograms_OrderOfPath(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	own, other := filepath.Dir(self), t.TempDir()
	if err := os.WriteFile(filepath.Join(other, "server"), nil, 0o755); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{other: own, other + ":" + own: ""} {
		t.Setenv("PATH", path)
		p, err := findPrograms("", nil, &system.System{Command: []string{"server"}})
		if err != nil || p.Dir != want || !slices.Equal(p.Proxy, []string{self, ProxySubcommand}) {
			t.Errorf("PATH=%s: got %+v (%v), want the folder %q and the harness as proxy", path, p, err, want)
		}
	}
}

func TestFindPrograms_OnlyRaftnodeComesWithTheHarness(t *testing.T) {
	empty := t.TempDir()
	foreign := parsed(t, plainSystem+"mutant: {program: sh-with-bugs, flag: '--bug=${mutant}'}")
	if _, err := findPrograms(empty, nil, foreign); err != nil {
		t.Errorf("a system with planted bugs of its own must be found in PATH: %v", err)
	}
	if _, err := findPrograms(empty, nil, &system.System{Command: []string{OwnNode}, Mutant: &system.Mutant{}}); err == nil || !strings.Contains(err.Error(), "make build") {
		t.Errorf("raftnode must be in the given folder: %v", err)
	}
}
