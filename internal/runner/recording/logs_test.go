package recording

import (
	"context"
	"errors"
	"reflect"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

func logOf(first, last uint64) check.Log {
	log := check.Log{First: first, Entries: []check.LogEntry{}}
	for i := first; i <= last; i++ {
		log.Entries = append(log.Entries, check.LogEntry{Index: i, Term: 2, Checksum: uint32(7 * i)})
	}
	return log
}

type wholeLog check.Log

func (l wholeLog) Log(context.Context, load.Node) (check.Log, error) { return check.Log(l), nil }

// compactedLog begins again after a long first page, and ends with err.
type compactedLog struct {
	wholeLog
	err error
}

func (l compactedLog) LogPages(_ context.Context, _ load.Node, visit func(check.Log, bool)) error {
	visit(logOf(1, 50), true)
	visit(logOf(60, 61), true)
	visit(logOf(62, 63), false)
	visit(logOf(64, 63), false)
	return l.err
}

func TestLogsFile_HasOnlyCompleteLogs(t *testing.T) {
	folder := &runfolder.Folder{Dir: t.TempDir()}
	file, err := createLogsFile(folder.Path(runfolder.LogsFile))
	if err != nil {
		t.Fatal(err)
	}
	broken := errors.New("broken")
	for _, n := range []struct {
		id     string
		reader logReader
		err    error
	}{
		{"n1", compactedLog{err: broken}, broken},
		{"n2", compactedLog{}, nil},
		{"n3", wholeLog(logOf(1, 3)), nil},
		{"n4", wholeLog(logOf(5, 4)), nil},
		{"n5", compactedLog{err: broken}, broken},
	} {
		if err := file.add(t.Context(), n.reader, load.Node{ID: n.id}); !errors.Is(err, n.err) {
			t.Errorf("%s: got %v, want %v", n.id, err, n.err)
		}
	}
	var got map[string]check.Log
	if err := errors.Join(file.close(), folder.ReadJSON(runfolder.LogsFile, &got)); err != nil {
		t.Fatal(err)
	}
	if want := map[string]check.Log{"n2": logOf(60, 63), "n3": logOf(1, 3), "n4": logOf(5, 4)}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
