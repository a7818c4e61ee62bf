package trial

import (
	"context"
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial/control"
)

// Failure is a failed run that is to get control runs.
type Failure struct {
	Spec   Spec // its plan, its folder, its seed, and who wants to know the progress
	Result runfolder.Result
	// Is reports whether a symptom of a control run is this failure. It should ask [SameFailure].
	Is func(Symptom) bool
	// Work is a folder for the control run that is under way. It does not exist.
	Work string
	// Report writes the report of a control run that has been moved to a folder.
	Report func(dir string) error
}

// ControlError says that control runs did not end. The verdict of the failed run stands.
type ControlError struct{ error }

// Control makes the control runs of a failure, and records their result in the folder of its run. If the context is cancelled with
// the cause [control.ErrNoTime], that result is what the runs so far have shown.
func (t *Trials) Control(ctx context.Context, f Failure) (*runfolder.Control, error) {
	runs := 0
	return control.Failure{
		System: t.system, Plan: f.Spec.Plan, Result: f.Result, Dir: f.Spec.Dir, Work: f.Work, Report: f.Report,
		Is: func(one check.Finding) bool {
			return slices.ContainsFunc(Symptoms([]check.Finding{one}), f.Is)
		},
		Run: func(ctx context.Context, p *plan.Plan, dir string) (runfolder.Result, error) {
			runs++
			s := f.Spec.beside(p, "").withPurpose(fmt.Sprintf("control run %d, without the faults", runs), f.Result)
			s.Dir = dir
			c, err := t.Run(ctx, s)
			return c.Result, err
		},
	}.Control(ctx)
}

func (q *inquiry) needsControl() bool {
	return q.terms.Control != nil && q.Result.Verdict == check.Fail && q.Spec.Plan.ExpectFail == nil
}

// control makes the control runs for the leading failure of the run, and adds their outcome to its result.
func (q *inquiry) control(ctx context.Context) error {
	i := check.Rows().Leading(q.Result.Findings)
	if i < 0 {
		return nil
	}
	leading := SymptomOf(q.Result.Findings[i]).Identity
	_, err := q.trials.Control(ctx, Failure{
		Spec: q.Spec, Result: q.Result, Work: q.Spec.Dir + ".work", Report: q.terms.Control,
		Is: func(s Symptom) bool { return SameFailure(s, leading) },
	})
	folder := &runfolder.Folder{Dir: q.Spec.Dir}
	if err == nil {
		err = folder.AddControl(&q.Result)
	}
	if err == nil {
		err = folder.WriteResult(q.Result)
	}
	if err != nil {
		return ControlError{fmt.Errorf("the control runs did not end: %w", err)}
	}
	return nil
}
