package maelstrom

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/network/maelstrom"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

const resultsFile = "results.edn"

// ednMap is a map in EDN whose keys keep their order. A value is an ednMap, or is printed as it is.
type ednMap []ednPair

type ednPair struct {
	key   string
	value any
}

func (m ednMap) String() string { return m.indented(0) }

func (m ednMap) indented(by int) string {
	lines := make([]string, len(m))
	for i, p := range m {
		lines[i] = fmt.Sprint(p.key, " ", p.value)
		if inner, nested := p.value.(ednMap); nested {
			lines[i] = p.key + " " + inner.indented(by+len(p.key)+2)
		}
	}
	return "{" + strings.Join(lines, ",\n"+strings.Repeat(" ", by+1)) + "}"
}

// readHistory returns the operations for which a request was made.
func readHistory(dir string) (history []load.Operation, err error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return nil, err
	}
	err = runfolder.Each(folder, runfolder.HistoryFile, func(op load.Operation) {
		if op.Requested() {
			history = append(history, op)
		}
	})
	if errors.Is(err, fs.ErrNotExist) { // the clients have not started
		return nil, nil
	}
	return history, err
}

// results returns the figures of a run under Maelstrom's keys.
func results(workload string, result runfolder.Result, history []load.Operation, traffic maelstrom.Traffic) ednMap {
	var findings []check.Finding
	available := check.Pass
	for _, f := range result.Findings {
		if f.Check == "availability" {
			available = f.Verdict
		} else {
			findings = append(findings, f)
		}
	}
	judged := ednMap{{":valid?", valid(check.Worst(findings))}}
	if workload == "broadcast" || workload == "g-set" {
		judged = append(judged, visibilityOf(history).figures()...)
	}
	ok := len(slices.DeleteFunc(slices.Clone(history), func(op load.Operation) bool { return op.Outcome != load.OK }))
	all := maelstrom.Counts{Sent: traffic.Clients.Sent + traffic.Servers.Sent, Received: traffic.Clients.Received + traffic.Servers.Received}
	fraction := "1.0"
	if len(history) > 0 {
		fraction = ratio(uint64(ok), len(history))
	}
	return ednMap{
		{":stats", append(outcomes(workload, history), ednPair{":by-f", outcomesByRequest(workload, history)})},
		{":availability", ednMap{{":valid?", valid(available)}, {":ok-fraction", fraction}}},
		{":net", ednMap{{":all", messages(all, len(history))}, {":clients", messages(traffic.Clients, 0)}, {":servers", messages(traffic.Servers, len(history))}}},
		{":workload", judged},
		{":valid?", valid(result.Verdict)},
	}
}

func valid(v check.Verdict) string {
	switch v {
	case check.Pass:
		return "true"
	case check.Fail:
		return "false"
	}
	return ":unknown"
}

// ratio divides with the precision of Maelstrom's figures.
func ratio(count uint64, of int) string {
	text := strconv.FormatFloat(float64(count)/float64(of), 'f', -1, 32)
	if !strings.Contains(text, ".") {
		text += ".0"
	}
	return text
}

// messages returns the figures of some messages. "operations" counts the final reads too, as in Maelstrom; 0: there is no ratio.
func messages(c maelstrom.Counts, operations int) ednMap {
	m := ednMap{{":send-count", c.Sent}, {":recv-count", c.Received}, {":msg-count", c.Sent}}
	if operations > 0 {
		m = append(m, ednPair{":msgs-per-op", ratio(c.Sent, operations)})
	}
	return m
}

// outcomes counts operations. As in Maelstrom, some reads without an answer have failed, since they have no effect.
func outcomes(workload string, history []load.Operation) ednMap {
	var ok, failed, unknown int
	for _, op := range history {
		switch {
		case op.Outcome == load.OK:
			ok++
		case op.Outcome == load.Failed, op.Kind == load.Get, op.Kind == load.Assign, op.Kind == load.Read && workload == "broadcast":
			failed++
		default:
			unknown++
		}
	}
	return ednMap{{":count", len(history)}, {":ok-count", ok}, {":fail-count", failed}, {":info-count", unknown}}
}

func outcomesByRequest(workload string, history []load.Operation) (m ednMap) {
	names := map[load.Kind]string{load.Get: "read", load.Put: "write", load.Count: "read", load.Increment: "add"}
	if workload == "broadcast" {
		names[load.Add] = workload
	}
	byName := map[string][]load.Operation{}
	for _, op := range history {
		name := cmp.Or(names[op.Kind], string(op.Kind))
		byName[name] = append(byName[name], op)
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		m = append(m, ednPair{":" + name, strings.Join(strings.Fields(outcomes(workload, byName[name]).String()), " ")})
	}
	return m
}
