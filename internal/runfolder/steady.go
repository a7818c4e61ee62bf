package runfolder

import (
	"errors"
	"io/fs"

	"whitewater/internal/evidence/steady"
)

// SteadyFile has a [steady.Record]. Only runs of services have it.
const SteadyFile = "steady.json"

// ReadSteady reads SteadyFile. It returns the zero value if the run has none.
func ReadSteady(f *Folder) (steady.Record, error) {
	var record steady.Record
	err := f.ReadJSON(SteadyFile, &record)
	if errors.Is(err, fs.ErrNotExist) {
		return record, nil
	}
	return record, err
}
