package runfolder

import (
	"errors"
	"io/fs"

	"whitewater/internal/evidence/writelog"
)

// WritesFile has a [writelog.Record]. Only complete runs with test commands, machines and faults have it.
const WritesFile = "writes.json"

// ReadWrites reads WritesFile. It returns the zero value if the run has none.
func ReadWrites(f *Folder) (writelog.Record, error) {
	var record writelog.Record
	err := f.ReadJSON(WritesFile, &record)
	if errors.Is(err, fs.ErrNotExist) {
		return record, nil
	}
	return record, err
}
