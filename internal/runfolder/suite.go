package runfolder

import (
	"errors"
	"io/fs"

	"whitewater/internal/evidence/suite"
)

// SuiteFile has a [suite.Record]. Only a run has it whose suite has failed in a way that needed experiments.
const SuiteFile = "suite.json"

// ReadSuite reads SuiteFile. It returns nil if the run has none.
func ReadSuite(f *Folder) (record *suite.Record, err error) {
	err = f.ReadJSON(SuiteFile, &record)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return record, err
}
