package campaignfolder

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// This file reads and writes the files that have one JSON record on each line. A kill can leave their last line torn.

// appendLine adds a line to a file of the folder, after it has removed a torn one.
func (f *Folder) appendLine(name string, line []byte, mustSync bool) (err error) {
	f.writing.Lock()
	defer f.writing.Unlock()
	file, err := os.OpenFile(f.path(name), os.O_RDWR|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if err := cutTornLine(file); err != nil {
		return err
	}
	if _, err := file.Write(append(line, '\n')); err != nil || !mustSync {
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

// readLines returns the records after an offset, and the offset that follows them. A missing file has none.
func readLines[T any](path string, offset int64) (records []T, next int64, err error) {
	file, err := os.Open(path)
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
		var r T
		if err := decode(lines.Bytes(), &r); err != nil {
			return nil, offset, fmt.Errorf("%s: line %d is damaged: %w: delete that line", file.Name(), number, err)
		}
		records = append(records, r)
	}
	if err := lines.Err(); err != nil {
		return nil, offset, fmt.Errorf("read %s: %w", file.Name(), err)
	}
	return records, next, nil
}

// wholeLines splits after each newline, and drops what follows the last one.
func wholeLines(data []byte, _ bool) (advance int, line []byte, err error) {
	if i := bytes.IndexByte(data, '\n'); i >= 0 {
		return i + 1, data[:i+1], nil
	}
	return 0, nil, nil
}

func replaceLines[T any](path string, records []T) error {
	return replace(path, func(w io.Writer) error {
		buffered := bufio.NewWriter(w)
		encoder := json.NewEncoder(buffered)
		for _, r := range records {
			if err := encoder.Encode(r); err != nil {
				return err
			}
		}
		return buffered.Flush()
	})
}
