package fault

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

func (f *Failpoint) validateFunction(v stage.Value) {
	switch {
	case f.Call != "" || f.File != "":
		v.At("function").Wrong("a failpoint is either a function or a call on a file: remove `call` and `file`, or this key")
	case f.After:
		v.At("after").Wrong("a function is held at its entry: name the function that comes next")
	case f.Then == check.ThenError:
		v.At("then").Wrong("a function cannot be made to fail: write kill, power or stall")
	}
}

// missedFunction says why nodes have not reached the function.
func (f *Failpoint) missedFunction(s *stage.Stage, nodes []string, when string) error {
	if err := s.Cluster.Failpoints().LookUp(nodes, f.Function); err != nil {
		return err
	}
	text := fmt.Sprintf("%s did not call %s%s, except perhaps where it is inlined; a `survey` step lists the functions that run", f.Of, f.Function, when)
	return &stage.Late{Text: text, MustHappen: stage.MayHappen}
}

func functionMoves() []stage.Move {
	return []stage.Move{
		{Weight: 2, Draw: holdFunction, AtFunction: true, BreaksDisk: true}, // like a call that hangs, it prevents a clean exit
		{Weight: 1, Draw: crashAtFunction, Needs: []system.Ability{system.Disk}, AtFunction: true, Halts: true, Forgets: true},
	}
}

func holdFunction(e *stage.Episode) {
	if f := drawFunction(e); f != nil {
		f.Then = check.ThenStall
		f.StartIn(e)
	}
}

func crashAtFunction(e *stage.Episode) {
	if f := drawFunction(e); f != nil {
		f.StartIn(e)
	}
}

// drawFunction aims a failpoint at a function that such nodes keep calling. It returns nil if none is known.
func drawFunction(e *stage.Episode) *Failpoint {
	if e.Among = stage.Exposed(e.System, slices.Sorted(maps.Keys(e.Functions))); e.Unlike && len(e.Among) == 0 {
		return nil
	}
	f := &Failpoint{Of: selector.Of(e.Aim())}
	for _, role := range []string{strings.TrimPrefix(e.Target, "1 "), selector.Follower, selector.All} {
		f.Function = cmp.Or(f.Function, e.Functions.Draw(e.Dice, role))
	}
	if f.Function == "" {
		e.Bound = ""
		return nil
	}
	return f
}
