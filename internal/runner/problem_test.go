package runner

import (
	"errors"
	"fmt"
	"reflect"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/instrument/disk"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestProblemOf_TakesItsFactsFromTheError(t *testing.T) {
	exit := &crash.Exit{Text: "gone", Node: "n2", Said: "panic: gap", Frame: "main.f (a.go:3)"}
	for _, c := range []struct {
		err  error
		want runfolder.Problem
	}{
		{errors.New("step 1 (a): exit status 2: only words"), runfolder.Problem{}},
		{cluster.ErrSetup, runfolder.Problem{About: check.KindSetup}},
		{disk.ErrUnsupported, runfolder.Problem{About: check.KindNoDisks}},
		{
			&stepError{&plan.Step{Name: "back"}, exit, "any words"},
			runfolder.Problem{About: check.KindCrash, Node: "n2", Said: exit.Said, Place: check.Place{Step: "back", Code: exit.Frame}},
		},
	} {
		p := problemOf(plan.FindStart, fmt.Errorf("wrapped: %w", c.err))
		if got := (runfolder.Problem{About: p.About, Node: p.Node, Said: p.Said, Place: p.Place}); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v: %+v, want %+v", c.err, got, c.want)
		}
	}
}
