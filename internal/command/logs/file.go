package logs

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"whitewater/internal/base/secret"
)

const (
	blockSize = 32 << 10
	maxLine   = 1 << 20 // a longer line is printed in parts
)

// file is one log of a node.
type file struct {
	*os.File
	name, node string
	prefix     string
	offset     int64  // of the first byte that has not been read
	line       []byte // what has been read of the present line
}

// seekTail moves to the beginning of the last lines, and returns how many there are.
func (f *file) seekTail(most int) (lines int, err error) {
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	if f.offset = info.Size(); most == 0 || f.offset == 0 {
		return 0, nil
	}
	buffer := make([]byte, blockSize)
	for f.offset--; f.offset > 0; { // a newline in the last byte begins no line
		block := buffer[:min(blockSize, f.offset)]
		f.offset -= int64(len(block))
		if _, err := f.ReadAt(block, f.offset); err != nil {
			return 0, err
		}
		for i := bytes.LastIndexByte(block, '\n'); i >= 0; i = bytes.LastIndexByte(block[:i], '\n') {
			if lines++; lines == most {
				f.offset += int64(i) + 1
				return lines, nil
			}
		}
	}
	return lines + 1, nil
}

// printUpTo prints the lines of a file that are complete before an offset.
func (p *printer) printUpTo(f *file, end int64) error {
	if end <= f.offset {
		return nil
	}
	info, err := f.Stat()
	if err != nil {
		return err
	}
	for end = min(end, info.Size()); f.offset < end; {
		block := make([]byte, min(blockSize, end-f.offset))
		if _, err := f.ReadAt(block, f.offset); err != nil {
			return err
		}
		f.offset += int64(len(block))
		for part := range bytes.Lines(block) {
			if f.line = append(f.line, part...); part[len(part)-1] == '\n' || len(f.line) >= maxLine {
				p.endLine(f)
			}
		}
	}
	return nil
}

// controls matches the sequences for colours and the like, and all control characters but the tab.
var controls = regexp.MustCompile(`\x1b\[[0-?]*[ -/]*[@-~]|[^\t\P{Cc}]`)

// endLine prints what has been read of a line.
func (p *printer) endLine(f *file) {
	if len(f.line) == 0 {
		return
	}
	line := bytes.TrimSuffix(f.line, []byte("\n"))
	if f.line = f.line[:0]; p.skip[f.node] > 0 {
		p.skip[f.node]--
		return
	}
	if p.Terminal {
		line = controls.ReplaceAll(bytes.ToValidUTF8(line, []byte("\uFFFD")), nil)
	}
	fmt.Fprintf(p.out, "%s%s\n", f.prefix, p.Secrets.Hide(string(line))) // Flush reports an error
}

// find returns the logs of the nodes that a pattern matches, relative to the folder. It leaves out links, which a node may have made.
func find(folder, nodes string) []string {
	names, _ := fs.Glob(os.DirFS(folder), nodes+"/*std???.log") // names of nodes have no special characters
	return slices.DeleteFunc(names, func(name string) bool {
		info, err := os.Lstat(filepath.Join(folder, name))
		return err != nil || !info.Mode().IsRegular()
	})
}

// Hide overwrites secrets in the logs of all nodes in a folder.
func Hide(folder string, secrets map[string]string) (err error) {
	if len(secrets) == 0 {
		return nil
	}
	hider := secret.New(secrets)
	for _, name := range find(folder, "*") {
		err = errors.Join(err, hider.HideInFile(filepath.Join(folder, name), func(_, _ []byte) bool { return true }))
	}
	return err
}
