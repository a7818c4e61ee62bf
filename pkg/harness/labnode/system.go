package labnode

import (
	"context"
	_ "embed"
	"path/filepath"

	"whitewater/pkg/harness/system"
)

//go:embed lab.yaml
var systemFile []byte

// System compiles a lab and describes it as a system. "raft" is the folder of the lab's Raft package. The program is written to the folder
// "out".
//
// If AppendEntries and its fields do not have the names from Figure 2 of the Raft paper, the system supports neither message faults nor
// heartbeat counts.
func System(ctx context.Context, raft, out string) (*system.System, error) {
	l, err := find(ctx, raft)
	if err != nil {
		return nil, err
	}
	if err := l.build(ctx, filepath.Join(out, "node")); err != nil {
		return nil, err
	}
	s, err := system.Parse(filepath.Join(out, "lab.yaml"), systemFile)
	if err == nil && !l.usualNames() {
		s.Protocol, s.Heartbeat = "", system.Heartbeat{}
	}
	return s, err
}
