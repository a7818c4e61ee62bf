package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
)

func TestUnnoticed_ARefusalBelongsToTheLastFault(t *testing.T) {
	faults := []check.Fault{{Name: "retried", From: 2, To: 2}, {Name: "fatal", From: 3, To: 3}, {Name: "rejected", From: 6, To: 6}}
	got := unnoticed(faults, []suite.Stop{{Refused: true, Sent: 1, Ended: 4}, {Sent: 5, Ended: 7}})
	if len(got) != 2 || got[0].Name != "retried" || got[1].Name != "rejected" {
		t.Errorf("%+v", got)
	}
}
