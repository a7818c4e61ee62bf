package labnode

import (
	"context"
	_ "embed"
	"path/filepath"
	"regexp"
	"slices"

	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/system"
)

//go:embed lab.yaml
var systemFile []byte

// Lab is a compiled lab.
type Lab struct {
	System *system.System // it supports snapshots only if the lab has those of 2021 and later
	// Sources has a digest of each file that was compiled, by its package and name.
	Sources map[string]string

	missing []need
}

// Build compiles a lab and describes it as a system. "path" is the folder of the lab's Raft package, a file in it, or a folder above it.
// The program is written to the folder "out".
func Build(ctx context.Context, path, out string) (*Lab, error) {
	l, err := find(ctx, path)
	if err != nil {
		return nil, err
	}
	r := l.recognise()
	if err := l.build(ctx, r, filepath.Join(out, "node")); err != nil {
		return nil, err
	}
	s, err := system.Parse(filepath.Join(out, "lab.yaml"), systemFile)
	if err != nil {
		return nil, err
	}
	if !r.snapshots {
		s.Snapshots = nil
	}
	if !slices.ContainsFunc(r.calls, carriesEntries) {
		s.Heartbeat = system.Heartbeat{}
	}
	sources, err := l.digests()
	if err != nil {
		return nil, err
	}
	return &Lab{System: s, Sources: sources, missing: r.missing()}, nil
}

// System is like [Build], but returns only the system.
func System(ctx context.Context, raft, out string) (*system.System, error) {
	l, err := Build(ctx, raft, out)
	if err != nil {
		return nil, err
	}
	return l.System, nil
}

// MissingName returns a name that the scenario looks for in messages and that was not recognised in the lab, with advice. It returns "" if
// there is none.
func (l *Lab) MissingName(scenario *plan.Plan) (advice string) {
	looksFor := func(method, expressions string) {
		for _, n := range l.missing {
			if advice == "" && method == "Raft."+n.call && regexp.MustCompile(n.use).MatchString(expressions) {
				advice = n.advice
			}
		}
	}
	if scenario.CheckHeartbeats {
		looksFor("Raft."+appendEntries, "")
	}
	plan.Walk(scenario.Timeline, func(st *plan.Step) {
		switch a := st.Action.(type) {
		case *fault.Message:
			looksFor(a.Method, a.Match)
		case *fault.Trigger:
			looksFor(a.When.Method, a.When.Match+" "+a.When.Request+" "+a.When.Per)
		}
	})
	return advice
}
