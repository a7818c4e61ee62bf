package hunt

import (
	"context"
	"path/filepath"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestResolve_AFindingThatNeedsAStrideIsNoise(t *testing.T) {
	withStride, err := plan.Parse("x.yaml", []byte("{name: x, expect: {ok: {put: 1}}, timeline: [{skip: {for: 1h, stride: 100ms}}]}"))
	if err != nil {
		t.Fatal(err)
	}
	late := runfolder.Result{Verdict: check.Unknown, Findings: []check.Finding{{Check: "recovery", Verdict: check.Unknown, Excuse: "merged-ticks"}}}
	h := Hunt{o: Options{Run: func(_ context.Context, p *plan.Plan, _ uint64, _ string) (runfolder.Result, error) {
		if plan.WithoutStrides(p) == p {
			return runfolder.Result{Verdict: check.Pass}, nil
		}
		return late, nil
	}}}
	_, doubts, err := h.resolve(t.Context(), withStride, 1, filepath.Join(t.TempDir(), "run"), late)
	if err != nil || len(doubts) != 1 || doubts[0].outcome() != huntfolder.Noise {
		t.Errorf("%+v, %v", doubts, err)
	}
}
