package raft

import (
	"context"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/chaos/witness"
)

// wireRules: no message on the wire breaks a rule of Raft. The proxy's witness judges each message when it arrives at the
// proxy, before any fault changes it (docs/proxy/message-faults.md), so this check does not depend on what a node reports.
func wireRules(_ context.Context, r *check.Result) string {
	if !needWitness(r) {
		return ""
	}
	report := r.Run.Witness
	for _, f := range report.Findings {
		r.FailAs(f.Rule, f.Message.Mono, f.Node, "%s", f.Summary)
		r.Note("  message: "+describeMessage(f.Message), "  contradicts: "+describeMessage(f.Earlier))
	}
	for _, rule := range witness.Rules() {
		if n := report.Violations[rule]; n > 0 {
			r.Note(fmt.Sprintf("%s: broken by %s in total", rule, plural.Count(n, "message")))
		}
	}
	excluded := uint64(0)
	for _, l := range report.Links {
		excluded += l.Excluded
		for method, n := range l.Requests {
			r.Judged += int(n + l.Replies[method])
		}
	}
	return fmt.Sprintf("%s %s no rule, and %s that %s equal; %s of heartbeats %s not judged, because the proxy got no processor time",
		plural.Count(r.Judged, "message"), plural.Agree(r.Judged, "breaks", "break"), plural.Count(report.Compared, "entry"), plural.Agree(report.Compared, "was sent again is", "were sent again are"), plural.Count(excluded, "second"), plural.Agree(excluded, "was", "were"))
}

func describeMessage(s *witness.Sighting) string {
	if s == nil {
		return "a message that was not kept"
	}
	text := fmt.Sprintf("%s %s %d on connection %d of %s", s.Method, s.Kind, s.ID, s.Connection, s.Link)
	if s.Field != nil {
		text += fmt.Sprintf(", %s = %s", s.Field.Name, s.Field.Bytes)
	}
	if s.Bytes != "" {
		text += fmt.Sprintf(", in %s (%d bytes)", s.Bytes, s.Length)
	}
	return text
}
