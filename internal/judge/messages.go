package judge

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// shownMessages limits Result.Messages, the last messages sent before the first failure.
const shownMessages = 12

// call is a call between two nodes, as logged by the calling node (see cluster.Endpoint.Messages).
type call struct {
	Mono int64  `json:"mono"` // when it was sent
	From string `json:"from"`
	To   string `json:"to"`
	Text string `json:"text"`
}

// messagesBefore returns the last messages that were sent before the first failure, if the nodes log their messages.
func (r *evidenceReader) messagesBefore(findings []check.Finding) ([]string, error) {
	failure := int64(0)
	for _, f := range findings {
		if f.Verdict == check.Fail && f.When != 0 && (failure == 0 || f.When < failure) {
			failure = f.When
		}
	}
	if failure == 0 {
		return nil, nil
	}
	var last []call
	for _, n := range r.course.Nodes {
		if n.Messages == "" {
			continue
		}
		first := len(last)
		err := runfolder.Each(r.folder, n.Messages, func(m call) {
			if m.Mono < failure {
				last = append(last, m)
				last = slices.Delete(last, first, max(first, len(last)-shownMessages))
			}
		})
		if err != nil {
			return nil, err
		}
	}
	slices.SortFunc(last, func(a, b call) int { return cmp.Compare(a.Mono, b.Mono) })
	var lines []string
	for _, m := range last[max(0, len(last)-shownMessages):] {
		lines = append(lines, fmt.Sprintf("%+.3fs %s -> %s %s", time.Duration(m.Mono-r.course.Start).Seconds(), m.From, m.To, m.Text))
	}
	return lines, nil
}
