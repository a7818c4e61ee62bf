package fault_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestFailpoint_AtFunctions(t *testing.T) {
	r := runWithBoot(t, "true", `{failpoint: {of: n2, function: runStore, during: first-start}}, {await: {ops: 30}}, {load: drain},
  {survey: {of: all, for: 1ms}},
  {failpoint: {of: n1, function: runStore, during: restart}, name: a}, {heal: a},
  {failpoint: {of: n3, function: store.serve, during: mark, then: stall}}, {heal: all},
  {failpoint: {of: n3, function: store.serv}, within: 1ms}`)
	functions := must(must(runfolder.Open(r.Folder)).Functions())
	if strings.Contains(functions.Untraced, "cannot be traced") {
		t.Skip(functions.Untraced)
	}
	const pkg = "whitewater/internal/plan/fault_test"
	wantFinding(t, r, "timeline", check.Unknown, "did you mean "+pkg+".store.serve")
	wantVerdict(t, r, check.Unknown)
	var got []string
	for _, f := range r.Faults {
		got = append(got, fmt.Sprint(f.Target, f.Nodes, f.Then))
	}
	want := []string{"function runStore during first-start[n2]kill", "function runStore during restart[n1]kill", "function store.serve during mark[n3]stall"}
	if !slices.Equal(got, want) {
		t.Errorf("the faults are %q, want %q", got, want)
	}
	if own := functions.Reached[pkg]; !own[pkg+".runStore"] || own[pkg+".runWithBoot"] {
		t.Errorf("reached: %v", own)
	}
}
