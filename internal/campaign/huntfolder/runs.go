package huntfolder

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"whitewater/internal/check"
)

// Add records a run. It syncs the file only for a failed run.
func (f *Folder) Add(r Run) (err error) {
	line, err := json.Marshal(r)
	if err != nil {
		return err
	}
	if len(line) >= maxRecordBytes {
		return fmt.Errorf("the record of run %d is larger than %d MiB", r.Number, maxRecordBytes>>20)
	}
	f.writing.Lock()
	defer f.writing.Unlock()
	file, err := os.OpenFile(f.path(runsFile), os.O_RDWR|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if err := cutTornLine(file); err != nil {
		return err
	}
	if _, err := file.Write(append(line, '\n')); err != nil || r.Verdict != check.Fail {
		return err
	}
	return file.Sync()
}

// cutTornLine removes what follows the last newline.
func cutTornLine(file *os.File) error {
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	end, buffer := size, make([]byte, 4096)
	for end > 0 {
		block := buffer[:min(end, int64(len(buffer)))]
		end -= int64(len(block))
		if _, err := file.ReadAt(block, end); err != nil {
			return err
		}
		if i := bytes.LastIndexByte(block, '\n'); i >= 0 {
			end += int64(i) + 1
			break
		}
	}
	if end == size {
		return nil
	}
	return file.Truncate(end)
}

// Runs returns the runs in the order in which they were added. It ignores a last line without a newline, which a kill can leave.
func (f *Folder) Runs() ([]Run, error) {
	runs, _, err := f.RunsFrom(0)
	return runs, err
}

// RunsFrom is Runs for a reader that follows a hunt. The offset is 0, or what the previous call returned as next.
func (f *Folder) RunsFrom(offset int64) (runs []Run, next int64, err error) {
	file, err := os.Open(f.path(runsFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, offset, nil
	}
	if err != nil {
		return nil, offset, err
	}
	defer file.Close()
	if _, err := file.Seek(offset, io.SeekStart); err != nil {
		return nil, offset, err
	}
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, maxRecordBytes)
	lines.Split(wholeLines)
	next = offset
	for number := 1; lines.Scan(); number++ {
		next += int64(len(lines.Bytes()))
		if len(bytes.TrimSpace(lines.Bytes())) == 0 {
			continue
		}
		var r Run
		if err := decode(lines.Bytes(), &r); err != nil {
			return nil, offset, fmt.Errorf("%s: line %d is damaged: %w: delete that line", file.Name(), number, err)
		}
		runs = append(runs, r)
	}
	if err := lines.Err(); err != nil {
		return nil, offset, fmt.Errorf("read %s: %w", file.Name(), err)
	}
	return runs, next, nil
}

// wholeLines splits after each newline, and drops what follows the last one.
func wholeLines(data []byte, _ bool) (advance int, line []byte, err error) {
	if i := bytes.IndexByte(data, '\n'); i >= 0 {
		return i + 1, data[:i+1], nil
	}
	return 0, nil, nil
}

func (f *Folder) replaceRuns(runs []Run) error {
	return replace(f.path(runsFile), func(w io.Writer) error {
		buffered := bufio.NewWriter(w)
		encoder := json.NewEncoder(buffered)
		for _, r := range runs {
			if err := encoder.Encode(r); err != nil {
				return err
			}
		}
		return buffered.Flush()
	})
}
