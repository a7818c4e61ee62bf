package trial

import (
	"context"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
)

// AtCheckpoint judges a run that waits after the checks of a round, with what is known about the suite.
func (t *Trials) AtCheckpoint(ctx context.Context, folder *runfolder.Folder) (runfolder.Result, error) {
	return t.runner.AtCheckpoint(ctx, folder, t.Calibration())
}

// Calibration returns what experiments have shown about the suite; nil if none has got to its end, or one is under way.
func (t *Trials) Calibration() *suite.Record {
	k := &t.studied
	if !k.mu.TryLock() {
		return nil
	}
	defer k.mu.Unlock()
	if !k.study.Complete {
		return nil
	}
	return new(k.record())
}

// Recall takes the study of the same suite and programs from an earlier command.
func (t *Trials) Recall(study suite.Study) {
	t.studied.mu.Lock()
	defer t.studied.mu.Unlock()
	t.studied.study = study
}
