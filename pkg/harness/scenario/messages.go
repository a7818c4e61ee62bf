package scenario

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/record"
)

// shownMessages limits Result.Messages, the last messages sent before the first failure.
const shownMessages = 12

// message is a call between two nodes, as logged by the calling node (see cluster.Endpoint.Messages).
type message struct {
	Mono int64  `json:"mono"` // when it was sent
	From string `json:"from"`
	To   string `json:"to"`
	Text string `json:"text"`
}

// messagesBefore returns the last messages that were sent before the first failure, if the nodes log their messages.
func (r *run) messagesBefore(findings []check.Finding) ([]string, error) {
	failure := int64(0)
	for _, f := range findings {
		if f.Verdict == check.Fail && f.When != 0 && (failure == 0 || f.When < failure) {
			failure = f.When
		}
	}
	if failure == 0 || r.cluster == nil {
		return nil, nil
	}
	var last []message
	for _, e := range r.cluster.Endpoints() {
		if e.Messages == "" || !e.Started {
			continue
		}
		messages, err := readMessages(e.Messages, failure)
		if err != nil {
			return nil, err
		}
		last = append(last, messages...)
	}
	slices.SortFunc(last, func(a, b message) int { return cmp.Compare(a.Mono, b.Mono) })
	var lines []string
	for _, m := range last[max(0, len(last)-shownMessages):] {
		lines = append(lines, fmt.Sprintf("%+.3fs %s -> %s %s", time.Duration(m.Mono-r.began).Seconds(), m.From, m.To, m.Text))
	}
	return lines, nil
}

// readMessages returns the messages of one node that were sent before a moment.
func readMessages(path string, before int64) (found []message, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	for lines := record.NewReader(file); ; {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return found, nil
		}
		var m message
		if err == nil {
			err = json.Unmarshal(line, &m)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if m.Mono < before {
			found = append(found, m)
		}
	}
}
