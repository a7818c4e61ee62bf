package export

import (
	"io"

	_ "whitewater/internal/driver/released" // for the method Asker of a system's Client
	"whitewater/internal/report/export"
	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

type (
	History = export.History
	Op      = export.Op
)

func Histories(operations []load.Operation, start int64) []History {
	return export.Histories(operations, start)
}

func ReadHistories(dir string) ([]History, error) { return export.ReadHistories(dir) }

func WriteTrace(w io.Writer, run *view.Run) error { return export.WriteTrace(w, run) }
