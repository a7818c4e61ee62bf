package terminal

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

const maxEvidence = 8 // lines of evidence shown for one finding; result.json has all

// details lists, for junit.xml, the findings with the verdict "fail" or "unknown", with evidence, and how to run the scenario again.
func details(r runfolder.Result) []string {
	var lines []string
	if r.Story != "" {
		lines = append(lines, r.Story)
	}
	for _, f := range r.Findings {
		if f.Verdict != check.Fail && f.Verdict != check.Unknown {
			continue
		}
		line := fmt.Sprintf("%s: %s: %s", f.Verdict, f.Check, f.Summary)
		if f.Node != "" {
			line += " (node " + f.Node + ")"
		}
		if f.When != 0 && r.Start != 0 {
			line += fmt.Sprintf(", %.3fs after the load began, %s", time.Duration(f.When-r.Start).Seconds(), under(r.Faults, f.When))
		}
		lines = append(lines, line)
		for i, e := range f.Evidence {
			if i == maxEvidence {
				lines = append(lines, fmt.Sprintf("    … %d more in result.json", len(f.Evidence)-i))
				break
			}
			lines = append(lines, "    "+e)
		}
	}
	if len(r.Messages) > 0 {
		lines = append(lines, "messages before the first failure:")
		for _, m := range r.Messages {
			lines = append(lines, "    "+m)
		}
	}
	return append(lines, whereTo(r)...)
}

// notObserved returns the names of the checks whose verdict is always "not observed" in these results, grouped by the reason.
func notObserved(results []runfolder.Result) map[string][]string {
	judged := map[string]bool{}
	var open []check.Finding
	for _, r := range results {
		for _, f := range r.Findings {
			judged[f.Check] = judged[f.Check] || f.Verdict != check.NotObserved
			if !slices.ContainsFunc(open, func(o check.Finding) bool { return o.Check == f.Check }) {
				open = append(open, f)
			}
		}
	}
	names := map[string][]string{}
	for _, f := range open {
		reason := "the system does not show enough"
		if f.Lacks != "" {
			reason = "the system file has no key " + f.Lacks
		} else if f.Summary == check.NoClients || f.Summary == check.NoPeers {
			reason = f.Summary
		}
		if !judged[f.Check] {
			names[reason] = append(names[reason], f.Check)
		}
	}
	return names
}

// under names the faults that were active at a time.
func under(faults []check.Fault, when int64) string {
	var names []string
	for _, f := range faults {
		if f.From <= when && (f.To == 0 || when <= f.To) {
			names = append(names, fmt.Sprintf("%s (%s %s)", f.Name, f.Kind, f.Target))
		}
	}
	if len(names) == 0 {
		return "no fault active"
	}
	return "under " + strings.Join(names, ", ")
}
