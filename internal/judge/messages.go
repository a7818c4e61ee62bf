package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// shownMessages limits Result.Messages, the last messages sent before the first failure.
const shownMessages = 12

// keptCalls limits the calls of one node that are in memory at a time.
const keptCalls = 20_000

// noReply stands in a call's text in place of the reply.
const noReply = "no reply"

// call is a call between two nodes, as logged by the calling node (see cluster.Endpoint.Messages).
type call struct {
	Mono int64  `json:"mono"` // when it was sent
	From string `json:"from"`
	To   string `json:"to"`
	Text string `json:"text"`
}

// messagesBefore returns the last messages that were sent before the first failure, if the nodes log their messages. Repeats share
// a line.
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
	var all []series
	for _, n := range r.course.Nodes {
		if n.Messages == "" {
			continue
		}
		calls, err := r.callsBefore(n.Messages, failure)
		if err != nil {
			return nil, err
		}
		all = append(all, foldRepeats(calls)...)
	}
	slices.SortStableFunc(all, func(a, b series) int { return cmp.Compare(a.first.Mono, b.first.Mono) })
	var lines []string
	for _, s := range all[max(0, len(all)-shownMessages):] {
		lines = append(lines, s.line(r.course.Start))
	}
	return lines, nil
}

// callsBefore returns the last calls in a node's log, in the order in which they were sent. The log has them in the order in which they ended.
func (r *evidenceReader) callsBefore(path string, failure int64) ([]call, error) {
	var calls []call
	err := runfolder.Each(r.folder, path, func(c call) {
		if c.Mono < failure {
			calls = append(calls, c)
			calls = calls[max(0, len(calls)-keptCalls):]
		}
	})
	slices.SortStableFunc(calls, func(a, b call) int { return cmp.Compare(a.Mono, b.Mono) })
	return calls, err
}

// gist returns what two calls have in common if one repeats the other. All calls without a reply have the same gist.
func (c call) gist() string {
	text := c.Text
	if took := strings.LastIndex(text, " after "); took >= 0 {
		text = text[:took]
	}
	if strings.HasSuffix(text, ": "+noReply) {
		return noReply
	}
	return text
}

// series is a call, and the calls to the same peer that followed it and told nothing new.
type series struct {
	first call
	until int64 // when the last of them was sent
}

// foldRepeats keeps heartbeats, and calls into a partition, from crowding out the calls that changed something.
func foldRepeats(calls []call) []series {
	var all []series
	latest := map[string]int{} // by peer: the place of its last series
	for _, c := range calls {
		if i, found := latest[c.To]; found && all[i].first.gist() == c.gist() {
			all[i].until = c.Mono
			continue
		}
		latest[c.To] = len(all)
		all = append(all, series{first: c, until: c.Mono})
	}
	return all
}

func (s series) line(start int64) string {
	at := func(mono int64) string { return fmt.Sprintf("%+.3fs", time.Duration(mono-start).Seconds()) }
	line := fmt.Sprintf("%s %s -> %s %s", at(s.first.Mono), s.first.From, s.first.To, s.first.Text)
	switch {
	case s.until == s.first.Mono:
		return line
	case s.first.gist() == noReply:
		return line + " (nor to any call until " + at(s.until) + ")"
	default:
		return line + " (repeated until " + at(s.until) + ")"
	}
}
