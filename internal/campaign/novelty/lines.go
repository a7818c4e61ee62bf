package novelty

import (
	"bufio"
	"errors"
	"io"
	"os"
	"strings"
	"unicode"

	"whitewater/internal/base/phrase"
	"whitewater/internal/plan/selector"
	"whitewater/internal/runfolder"
)

const (
	maxFile  = 4 << 20 // bytes
	maxKinds = 2000
)

// Lines returns how often the nodes of a run have printed each kind of line. It reads the first 4 MiB of each output, and keeps the
// first 2000 kinds. Kinds without a letter are left out, and so is a last line that is incomplete.
func Lines(folder *runfolder.Folder) (map[string]int, error) {
	entries, err := os.ReadDir(folder.Dir) // the journal lacks nodes that never became ready
	if err != nil {
		return nil, err
	}
	counts := map[string]int{}
	for _, e := range entries {
		if !e.IsDir() || !selector.IsNode(e.Name()) {
			continue
		}
		paths, err := folder.Outputs(e.Name())
		for i := 0; i < len(paths) && err == nil; i++ {
			err = countKinds(paths[i], counts)
		}
		if err != nil {
			return nil, err
		}
	}
	return counts, nil
}

func countKinds(path string, counts map[string]int) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	for lines := bufio.NewReaderSize(io.LimitReader(file, maxFile), phrase.MaxLine); ; {
		start, err := lines.ReadSlice('\n')
		kind := phrase.Kind(string(start))
		for errors.Is(err, bufio.ErrBufferFull) {
			_, err = lines.ReadSlice('\n')
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if counts[kind] > 0 || len(counts) < maxKinds && strings.ContainsFunc(kind, unicode.IsLetter) {
			counts[kind]++
		}
	}
}
