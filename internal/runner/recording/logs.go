package recording

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"whitewater/internal/check"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// logPatience is the time limit for a whole log, which can have many pages, as a multiple of the usual limit.
const logPatience = 6

// logReader is a driver that can read the durable log of a node.
type logReader interface {
	Log(ctx context.Context, node load.Node) (check.Log, error)
}

// logPager is a logReader that can also read a log in pages, so that it is never in memory as a whole.
type logPager interface {
	LogPages(ctx context.Context, node load.Node, visit func(page check.Log, first bool)) error
}

// FetchLogs stores the durable log of every running node, if the driver can read it. "note" gets the error of each part, or nil.
func FetchLogs(ctx context.Context, s *stage.Stage, note func(error)) {
	reader, canRead := s.Driver.(logReader)
	if !canRead || !s.System.Has(system.EventLog) {
		return
	}
	file, err := createLogsFile(s.Folder.Path(runfolder.LogsFile))
	if err != nil {
		note(err)
		return
	}
	for _, n := range s.Nodes(stage.IsRunning) {
		fetch, cancel := context.WithTimeout(ctx, logPatience*s.System.Patience())
		note(file.add(fetch, reader, load.Node{ID: n, URL: s.Endpoint(n).URL}))
		cancel()
	}
	note(file.close())
}

// logsFile writes a map from node to check.Log as JSON, page by page. The file gets its name only when it is complete.
type logsFile struct {
	path string
	file *os.File
	end  int64 // where the next text goes
	logs int   // complete logs so far
	err  error // the first error of a write
}

func createLogsFile(path string) (*logsFile, error) {
	file, err := os.Create(path + ".new")
	if err != nil {
		return nil, err
	}
	f := &logsFile{path: path, file: file}
	f.write([]byte("{"))
	return f, nil
}

// add writes the log of a node. It leaves out a log that cannot be read to its end.
func (f *logsFile) add(ctx context.Context, reader logReader, node load.Node) error {
	begin, entries := f.end, 0
	err := eachPage(ctx, reader, node, func(page check.Log, first bool) {
		if first {
			f.end, entries = begin, 0
			f.separate(f.logs)
			f.write(fmt.Appendf(f.encode(node.ID), `:{"first":%d,"entries":[`, page.First))
		}
		if len(page.Entries) > 0 {
			list := f.encode(page.Entries)
			f.separate(entries)
			f.write(list[1 : len(list)-1]) // without its brackets
			entries += len(page.Entries)
		}
	})
	if err != nil {
		f.end = begin
		return fmt.Errorf("%s: %w", node.ID, err)
	}
	f.write([]byte("]}"))
	f.logs++
	return nil
}

func eachPage(ctx context.Context, reader logReader, node load.Node, visit func(page check.Log, first bool)) error {
	if pager, ok := reader.(logPager); ok {
		return pager.LogPages(ctx, node, visit)
	}
	log, err := reader.Log(ctx, node)
	visit(log, true)
	return err
}

func (f *logsFile) encode(value any) []byte {
	text, _ := json.Marshal(value) // strings and numbers cannot fail
	return text
}

// separate writes a comma if a list has elements already.
func (f *logsFile) separate(elements int) {
	if elements > 0 {
		f.write([]byte(",\n"))
	}
}

func (f *logsFile) write(text []byte) {
	if f.err == nil {
		_, f.err = f.file.WriteAt(text, f.end)
		f.end += int64(len(text))
	}
}

func (f *logsFile) close() error {
	f.write([]byte("}\n"))
	if err := errors.Join(f.err, f.file.Truncate(f.end), f.file.Close()); err != nil {
		return err
	}
	return os.Rename(f.file.Name(), f.path)
}
