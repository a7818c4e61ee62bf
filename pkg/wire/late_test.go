package wire

import "testing"

func TestLateCalls_AreBoundedAndReportedOnce(t *testing.T) {
	var late lateCalls
	const last = 10 * maxLate
	for id := range uint64(last + 1) {
		late.add(id, &Call{method: "Test.Block"})
		if len(late.calls) > maxLate {
			t.Fatalf("%d calls are remembered", len(late.calls))
		}
	}
	if call, found := late.take(last); !found || call.method != "Test.Block" {
		t.Errorf("the last call is %+v, %v", call, found)
	}
	if _, found := late.take(last); found {
		t.Error("a second response is reported too")
	}
}
