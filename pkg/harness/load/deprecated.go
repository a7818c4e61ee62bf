package load

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"whitewater/pkg/harness/record"
)

// Deprecated: Use [record.Monotonic].
func Monotonic() int64 { return record.Monotonic() }

// WriteHistory writes each operation as a line of JSON.
//
// Deprecated: Use [Options.Record] or [record.Writer].
func WriteHistory(w io.Writer, history []Operation) error {
	buffered := bufio.NewWriter(w)
	lines := record.NewWriter(buffered)
	for _, op := range history {
		if err := lines.Write(op); err != nil {
			return fmt.Errorf("write operation %d: %w", op.ID, err)
		}
	}
	return buffered.Flush()
}

// ReadHistory reads what WriteHistory or Options.Record wrote. It ignores an incomplete last line.
//
// Deprecated: Use [record.Reader].
func ReadHistory(r io.Reader) ([]Operation, error) {
	var history []Operation
	for lines := record.NewReader(r); ; {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return history, nil
		}
		var op Operation
		if err == nil {
			op, err = parseHistoryLine(line)
		}
		if err != nil {
			return nil, fmt.Errorf("history line %d: %w", len(history)+1, err)
		}
		history = append(history, op)
	}
}

func parseHistoryLine(line []byte) (op Operation, err error) {
	switch err = json.Unmarshal(line, &op); {
	case err != nil:
	case !slices.Contains(append(Kinds(), KeylessKinds()...), op.Kind) && len(op.Micro) == 0:
		err = fmt.Errorf("operation %d is of unknown kind %q", op.ID, op.Kind)
	case !slices.Contains([]Outcome{OK, Failed, Unknown}, op.Outcome):
		err = fmt.Errorf("operation %d has unknown outcome %q", op.ID, op.Outcome)
	case op.Return < op.Call:
		err = fmt.Errorf("operation %d returned before its call", op.ID)
	}
	return op, err
}
