package trialtest

import (
	"context"
	"errors"
	"os"
	"slices"
	"sync"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// Script is a [trial.Runner] whose outcomes come from functions.
type Script struct {
	OnRun func(context.Context, trial.Spec) (trial.Outcome, error)
	// OnCheckpoint is only needed for a run that goes step by step.
	OnCheckpoint func(*runfolder.Folder) runfolder.Result
	OnRejudge    func(suite.Record) trial.Outcome // only needed if an outcome needs a study

	mu    sync.Mutex
	tests []string
}

// Run implements [trial.Runner]. It leaves a run folder with the result.
func (s *Script) Run(ctx context.Context, spec trial.Spec) (trial.Outcome, error) {
	outcome, runErr := s.OnRun(ctx, spec)
	folder, err := runfolder.Create(spec.Dir, runfolder.Manifest{}, runfolder.Description{})
	if err != nil {
		return outcome, err
	}
	for _, name := range []string{runfolder.JournalFile, runfolder.ReportFile} {
		if err := os.WriteFile(folder.Path(name), nil, 0o644); err != nil {
			return outcome, err
		}
	}
	return outcome, errors.Join(runErr, folder.WriteResult(outcome.Result))
}

// AtCheckpoint implements [trial.Runner].
func (s *Script) AtCheckpoint(_ context.Context, folder *runfolder.Folder, _ *suite.Record) (runfolder.Result, error) {
	return s.OnCheckpoint(folder), nil
}

// Rejudge implements [trial.Runner].
func (s *Script) Rejudge(_ context.Context, _ string, record suite.Record) (trial.Outcome, error) {
	return s.OnRejudge(record), nil
}

// KnowTests implements [trial.Runner].
func (s *Script) KnowTests(tests []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tests = tests
}

// KnowsTest implements [trial.Runner].
func (s *Script) KnowsTest(test string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Contains(s.tests, test)
}

// Finding returns the outcome of a run with these findings.
func Finding(findings ...check.Finding) trial.Outcome {
	findings = append([]check.Finding{{Check: "load", Verdict: check.Pass}}, findings...)
	return trial.Outcome{Result: runfolder.Result{Verdict: check.Worst(findings), Findings: findings, Seconds: 1}}
}
