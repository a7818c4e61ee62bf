package judge

import (
	"reflect"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/load"
)

func TestCutToComplete_ATransactionUnderWayKeepsItsWrites(t *testing.T) {
	r := &evidenceReader{facts: &facts{plan: &plan.Plan{}}}
	r.course.At, r.course.Clients = int64(time.Hour), 2
	write, read := load.Micro{Kind: load.MicroAppend, Key: "x", Value: new(int64(1))}, load.Micro{Kind: load.MicroRead, Key: "x", List: []int64{1}}
	e := &check.Run{History: []load.Operation{
		{Client: "c1.1", Kind: load.Txn, Call: 1, Return: 9, Outcome: load.OK, Micro: []load.Micro{write, read}},
		{Client: "c2.1", Kind: load.Txn, Call: 2, Return: 5, Outcome: load.OK, Micro: []load.Micro{read}},
	}}
	r.cutToComplete(e)
	want := []load.Micro{write, {Kind: load.MicroRead, Key: "x"}}
	if got := e.History[0]; got.Outcome != load.Unknown || !reflect.DeepEqual(got.Micro, want) {
		t.Errorf("the other client has read its write, but it is now %+v", got)
	}
}
