package plan

import (
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
)

// HasAttempt reports whether any step of a plan is an attempt.
func HasAttempt(p *Plan) bool { return HasStep(p, func(st *Step) bool { return st.Attempt }) }

func (st *Step) validateAttempt(v stage.Value) {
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
