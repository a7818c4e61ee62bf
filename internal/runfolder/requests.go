package runfolder

import (
	"errors"
	"io/fs"

	"whitewater/internal/network/request"
)

// The files about the requests between machines. Of the checks, only that of availability reads them.
const (
	RequestsFile      = "requests.jsonl" // the last ones, each a [request.Record]
	OlderRequestsFile = "requests-older.jsonl"
	RequestTotalsFile = "request-totals.json"
)

// EachRequest visits the requests that the folder still has, in the order of their ends.
func (f *Folder) EachRequest(visit func(request.Record)) error {
	for _, name := range []string{OlderRequestsFile, RequestsFile} {
		if err := Each(f, name, visit); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// RequestTotals reads RequestTotalsFile. The summary is empty if the run has none.
func (f *Folder) RequestTotals() (s request.Summary, err error) {
	if err = f.ReadJSON(RequestTotalsFile, &s); errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	return s, err
}
