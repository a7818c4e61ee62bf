package judge

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"

	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// readHistory reads the operations of a run into a slice of the right size, with one copy of each text that they repeat.
func readHistory(folder *runfolder.Folder, into *[]load.Operation) error {
	n, err := countLines(folder.Path(runfolder.HistoryFile))
	if err != nil {
		return err
	}
	*into = make([]load.Operation, 0, n)
	t := texts{same: map[string]string{}, growing: map[string]*strings.Builder{}}
	return runfolder.Each(folder, runfolder.HistoryFile, func(op load.Operation) {
		t.share(&op.Client, (*string)(&op.Kind), &op.Key, &op.Session, (*string)(&op.Outcome))
		for i := range op.Attempts {
			a := &op.Attempts[i]
			t.share(&a.Node, &a.URL, (*string)(&a.Outcome), &a.Err)
		}
		op.Output = t.value(op.Key, op.Output)
		*into = append(*into, op)
	})
}

// countLines returns the number of lines of a history, but no more than its size can hold.
func countLines(path string) (lines int, err error) {
	const shortestOperation = 64
	file, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	for size, buffer := 0, make([]byte, 1<<16); ; {
		n, err := file.Read(buffer)
		size, lines = size+n, lines+bytes.Count(buffer[:n], []byte("\n"))
		if errors.Is(err, io.EOF) {
			return min(lines, size/shortestOperation), nil
		}
		if err != nil {
			return 0, err
		}
	}
}

// texts lets operations share the memory of their texts.
type texts struct {
	same    map[string]string
	growing map[string]*strings.Builder // by key: the longest value that was read
}

func (t texts) share(all ...*string) {
	for _, text := range all {
		if known, found := t.same[*text]; found {
			*text = known
		} else {
			t.same[*text] = *text
		}
	}
}

// value returns the value of a read. The values of a key that clients append to are beginnings of one text.
func (t texts) value(key, value string) string {
	const worthSharing = 32
	if len(value) < worthSharing {
		return value
	}
	if t.growing[key] == nil {
		t.growing[key] = &strings.Builder{}
	}
	longest := t.growing[key]
	if more, grown := strings.CutPrefix(value, longest.String()); grown {
		longest.WriteString(more)
	}
	if strings.HasPrefix(longest.String(), value) {
		return longest.String()[:len(value)]
	}
	return value
}
