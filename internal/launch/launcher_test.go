package launch

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"whitewater/internal/base/shell"
	"whitewater/internal/runner"
	"whitewater/internal/system"
)

const plainSystem = "name: s\nports: [a]\npeer: a\ncommand: [sh, '${data}']\nclient: {driver: redis, url: x}\n"

func parsed(t *testing.T, text string) *system.System {
	t.Helper()
	sys, err := system.Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return sys
}

// These tests do not call runner.Main, so no machines can be made.
func TestNew_FallsBackOnceAndSaysWhy(t *testing.T) {
	for _, c := range []struct {
		asks    bool
		choices Choices
		why     string
	}{
		{true, Choices{}, "they cannot be made here"},
		{true, Choices{Machines: "off"}, "--machines=off was given"},
		{true, Choices{NoMachines: "as told"}, "as told"},
		{false, Choices{Machines: "off"}, ""},
		{false, Choices{NoMachines: "as told"}, ""},
	} {
		var out strings.Builder
		s, err := New(c.choices, parsed(t, fmt.Sprint(plainSystem, "machines: ", c.asks)), nil, &out)
		if err != nil {
			t.Fatal(err)
		}
		o, lines := s.Options(runner.Options{}), strings.Count(out.String(), "\n")
		if o.System.Machines || !strings.HasPrefix(o.NoMachines, c.why) || (o.NoMachines != "") != c.asks || (lines == 1) != c.asks || !strings.Contains(out.String(), c.why) {
			t.Errorf("%+v: machines %v because %q; printed %q", c, o.System.Machines, o.NoMachines, &out)
		}
	}
	_, err := New(Choices{Machines: "on"}, parsed(t, plainSystem), nil, io.Discard)
	if _, is := errors.AsType[shell.UsageError](err); !is {
		t.Errorf("machines that are demanded and cannot be made: %v", err)
	}
}

func TestNew_LeavesOutOnlyWhatWasNotNamed(t *testing.T) {
	all, allErr := Choose(nil)
	named, namedErr := Choose([]string{"leader-kill"})
	if err := errors.Join(allErr, namedErr); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	s, err := New(Choices{Variant: Variant{Workload: "lin-kv"}}, parsed(t, plainSystem), all, &out)
	if err != nil || s.Seed == 0 || len(s.Scenarios) == len(all) || !strings.Contains(out.String(), "not run, because s does not have") {
		t.Fatalf("%v; printed %q", err, &out)
	}
	for _, one := range s.Scenarios {
		if one.Load.Workload != "kv" || !s.CanRun(one.Plan) {
			t.Errorf("%s was kept, with the workload %q", one.Name, one.Load.Workload)
		}
	}
	if _, err := New(Choices{}, parsed(t, plainSystem), named, &out); err == nil || !strings.Contains(err.Error(), "leader-kill cannot run with s") {
		t.Errorf("a named scenario that needs a leader: %v", err)
	}
}

func TestKeepSupported_LeavesOutWhatNeedsALoad(t *testing.T) {
	idle := &system.System{Name: "s", Compose: true, Machines: true, Nodes: 2, Roles: system.Roles{{Name: "front"}, {Name: "back"}}}
	for _, named := range []bool{false, true} {
		chosen, err := Choose([]string{"isolate", "pause-resume"})
		if err != nil {
			t.Fatal(err)
		}
		chosen[0].Named = named
		var out strings.Builder
		s := &Launcher{System: idle}
		if err := s.keepSupported(chosen, &out); err != nil {
			t.Fatal(err)
		}
		isKept := len(s.Scenarios) == 2
		isListed := strings.Contains(out.String(), "need a load to act on: isolate\n")
		if isKept != named || isListed == named {
			t.Errorf("named %t: %d are kept; printed %q", named, len(s.Scenarios), &out)
		}
	}
}
