package breakpoint

import "whitewater/internal/instrument/tracer"

// ToolName is the name under which a tracer must have the tool.
const ToolName = "breakpoint"

// Client acts on the programs of one tracer, also on those that start later.
type Client struct{ Tracer *tracer.Tracer }

type operation int

const (
	opArm operation = iota
	opAwait
	opRelease
	opLookUp
	opCover
	opCoverage
	opBeginSurvey
	opEndSurvey
)

type request struct {
	Do       operation
	Function string
	Nth      int
	Hold     int
}

func ask[T any](c Client, r request) (reply T, err error) {
	err = c.Tracer.Ask(ToolName, r, &reply)
	return reply, err
}

func (c Client) tell(r request) error { return c.Tracer.Ask(ToolName, r, nil) }

// Hold is a breakpoint that holds one thread.
type Hold struct {
	client Client
	number int
}

// Arm holds the thread that makes the nth call of a function from now on; 0 means the first. The caller must release the hold.
func (c Client) Arm(function string, nth int) (Hold, error) {
	number, err := ask[int](c, request{Do: opArm, Function: function, Nth: nth})
	return Hold{c, number}, err
}

// Await returns the whole name of the function once a thread is held there; "" after Release.
func (h Hold) Await() (name string, err error) {
	err = h.client.Tracer.Await(ToolName, request{Do: opAwait, Hold: h.number}, &name)
	return name, err
}

// Release removes the breakpoint, and lets its thread go on. It may be called again.
func (h Hold) Release() error { return h.client.tell(request{Do: opRelease, Hold: h.number}) }

// LookUp returns an error with similar names if no program that a hold has met has the function.
func (c Client) LookUp(function string) error {
	return c.tell(request{Do: opLookUp, Function: function})
}

// Cover notes which of their own functions the programs call that start from now on.
func (c Client) Cover() error { return c.tell(request{Do: opCover}) }

// Coverage returns, by package and name, whether each function has been called since Cover.
func (c Client) Coverage() (map[string]map[string]bool, error) {
	return ask[map[string]map[string]bool](c, request{Do: opCoverage})
}

// BeginSurvey notes anew which functions are called. It needs Cover.
func (c Client) BeginSurvey() error { return c.tell(request{Do: opBeginSurvey}) }

// EndSurvey returns those that were called since BeginSurvey, and at which a thread can be held alone.
func (c Client) EndSurvey() ([]string, error) { return ask[[]string](c, request{Do: opEndSurvey}) }
