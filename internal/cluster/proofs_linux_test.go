package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/cluster/host"
)

func TestProofs_KeepWhatTheySawAndNoDescriptorAfterClose(t *testing.T) {
	file := filepath.Join(t.TempDir(), "log")
	if err := os.WriteFile(file, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	watch, err := host.WatchOpens(file)
	if err != nil {
		t.Fatal(err)
	}
	p := proofs{damage: watch, made: Seen{Damage: 7}}
	if _, err := os.ReadFile(file); err != nil {
		t.Fatal(err)
	}
	if err := p.close(); err != nil {
		t.Fatal(err)
	}
	if seen := p.look(); seen.Damage != 7 || p.damage != nil {
		t.Errorf("after close: seen %+v, watch %v", seen, p.damage)
	}
}
