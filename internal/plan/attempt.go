package plan

import (
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// RunsSuite reports whether a step runs the suite or its tests itself, while the load rests.
func RunsSuite(st *Step) bool { return st.Attempt || RunsEachTest(st) }

// RunsEachTest reports whether a step runs each test of the suite alone.
func RunsEachTest(st *Step) bool {
	load, is := st.Action.(*step.Load)
	return is && *load == step.LoadEachTest
}

func (st *Step) validateAttempt(at stage.Value) {
	v := at.At("attempt")
	if !st.Attempt && st.Test != "" {
		at.At("test").Wrong("only an attempt runs a single test: add `attempt: true`")
	}
	if !st.Attempt {
		return
	}
	switch st.Action.(type) {
	case *fault.Kill, *fault.Stop, *fault.Power:
	case *fault.Request, *fault.Requests:
		if st.Action.(stage.Early).InFirstStart() {
			v.Wrong("no suite runs during the first start: remove this key")
		}
	default:
		v.Wrong("%s cannot be an attempt: remove this key, which is for request, requests, kill, stop and power", st.Key())
	}
}
