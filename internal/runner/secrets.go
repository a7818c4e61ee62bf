package runner

import (
	"errors"
	"fmt"

	"whitewater/internal/base/secret"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// hideSecrets takes the secrets of a system out of the folder of a run that has ended, and out of its error, which it returns.
func hideSecrets(folder *runfolder.Folder, sys *system.System, err error) error {
	if hideErr := folder.HideSecrets(sys); hideErr != nil {
		err = errors.Join(err, fmt.Errorf("hide the secrets in the run's folder: %w", hideErr))
	}
	hider := secret.New(sys.Secrets)
	if err == nil || hider.Hide(err.Error()) == err.Error() {
		return err
	}
	if _, refused := errors.AsType[*cluster.SettingsError](err); refused {
		return cluster.NewSettingsError(&crash.Exit{Text: hider.Hide(err.Error()), Said: hider.Hide(crash.WordsIn(err))})
	}
	return errors.New(hider.Hide(err.Error()))
}
