package check

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check/checktest"
	"whitewater/pkg/harness/load"
)

// answer is a successful operation without a key at a node.
func answer(node string, kind load.Kind, input, output string) load.Operation {
	return load.Operation{Kind: kind, Input: input, Output: output, Call: 1, Return: 2, Outcome: load.OK, Attempts: []load.Attempt{{Node: node, Outcome: load.OK}}}
}

func final(node, output string) load.Operation {
	op := answer(node, load.Read, "", output)
	op.Final = true
	return op
}

func with(op load.Operation, outcome load.Outcome) load.Operation {
	op.Outcome = outcome
	return op
}

func TestKeyless(t *testing.T) {
	sound := []load.Operation{
		answer("n1", load.Add, "1", ""), answer("n2", load.Add, "2", ""), with(answer("n1", load.Add, "3", ""), load.Unknown), with(answer("n1", load.Add, "4", ""), load.Failed),
		answer("n2", load.Read, "", ""), answer("n1", load.Read, "", "3 1"), final("n1", "1 2 3"), final("n2", "2 1 1"),
	}
	for _, tc := range []struct {
		name    string
		history []load.Operation
		check   string
		want    Verdict
		summary string
	}{
		{"echo", []load.Operation{answer("n1", load.Echo, "1", "1"), with(answer("n1", load.Echo, "2", ""), load.Unknown)}, "echo", Pass, "1 response contains"},
		{"another echo", []load.Operation{answer("n1", load.Echo, "1", "1"), answer("n2", load.Echo, "2", "1")}, "echo", Fail, `sent "2" to n2, and the response contains "1"`},
		{"ids", []load.Operation{answer("n1", load.Generate, "", "1"), answer("n1", load.Generate, "", `"1"`), with(answer("n1", load.Generate, "", ""), load.Unknown), with(answer("n2", load.Generate, "", ""), load.Unknown)}, "unique-ids", Pass, "2 ids"},
		{"the same id", []load.Operation{answer("n1", load.Generate, "", "7"), answer("n2", load.Generate, "", "7")}, "unique-ids", Fail, "n2 returned the id 7, which n1 had returned"},
		{"set", sound, "set", Pass, "each of 2 nodes has all of 2"},
		{"lost element", append(slices.Clone(sound[:7]), final("n2", "1")), "set", Fail, "n2 acknowledged the element 2, but in the end it is missing at n2"},
		{"invented element", append(slices.Clone(sound), answer("n1", load.Read, "", "9")), "set", Fail, "n1 has the element 9, which no client added"},
		{"refused element", append(slices.Clone(sound), answer("n1", load.Read, "", "4")), "set", Fail, "n1 has the element 4, although n1 refused it"},
		{"element before its add", append(slices.Clone(sound), answer("n1", load.Read, "", "8"), load.Operation{Kind: load.Add, Input: "8", Outcome: load.Unknown, Call: 1 << 60}), "set", Fail, "no client added it before"},
		{"node that was not read", sound[:7], "set", Unknown, "not read at n2"},
	} {
		findings := Judge(t.Context(), &Run{Missing: EventLog | Applied | Heartbeats, Nodes: []string{"n1", "n2"}, History: tc.history})
		if len(findings) != 3 || findings[0].Check != tc.check || findings[1].Check != "responses" || findings[2].Check != "load" {
			t.Errorf("%s: findings %v, want those of %s, responses and load", tc.name, findings, tc.check)
		} else if f := findings[0]; f.Verdict != tc.want || !strings.Contains(f.Summary, tc.summary) {
			t.Errorf("%s: %s; want %s: …%s", tc.name, checktest.Show(f), tc.want, tc.summary)
		}
	}
}
