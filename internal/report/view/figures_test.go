package view

import "testing"

func TestFigures_BlameHeartbeatsOnlyWhereTheyAreJudged(t *testing.T) {
	for _, c := range []struct {
		peak                        int
		isJudged, isOver, hasRemark bool
	}{
		{peak: 21, isJudged: true, isOver: true},
		{peak: 21, hasRemark: true},
		{peak: 10},
	} {
		f := Figures{HeartbeatPeak: c.peak, HeartbeatLimit: 10, IsRateJudged: c.isJudged}
		if f.IsOverLimit() != c.isOver || (f.HeartbeatRemark() != "") != c.hasRemark {
			t.Errorf("%+v: over the limit: %v, remark %q", c, f.IsOverLimit(), f.HeartbeatRemark())
		}
	}
}
