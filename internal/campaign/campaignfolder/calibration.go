package campaignfolder

import (
	"errors"
	"io/fs"

	"whitewater/internal/evidence/suite"
)

const calibrationFile = "calibration.json"

// SaveCalibration keeps what experiments have shown about the suite, so that a list that is continued need not repeat them.
func (f *Folder) SaveCalibration(study suite.Study) error {
	return writeJSON(f.path(calibrationFile), study)
}

// Calibration returns the zero value if the folder has none.
func (f *Folder) Calibration() (study suite.Study, err error) {
	err = readJSON(f.path(calibrationFile), &study)
	if errors.Is(err, fs.ErrNotExist) {
		return study, nil
	}
	return study, err
}
