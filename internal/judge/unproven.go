package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

const findFinalReads = "final-reads"

// fileMistakes are the signs that the system file is wrong. Their texts name the key to correct.
type fileMistakes struct {
	unserved   bool   // the nodes were ready, but served nothing
	unanswered string // see neverAnswered
	reads      bool   // likewise
	blind      string // see neverRead
}

// systemFile explains the failures that a wrong system file can cause.
type systemFile struct {
	*facts
	table    check.Table
	mistakes fileMistakes
}

func (s *systemFile) findMistakes(history []load.Operation) (m fileMistakes) {
	if s.system.IsForeign() {
		m.unserved, m.blind = !s.course.Served && s.course.Ready != 0, s.neverRead(history)
		m.unanswered, m.reads = s.neverAnswered(history)
	}
	return m
}

func (s *systemFile) neverServed(f check.Finding) []trouble {
	if !s.mistakes.unserved || s.demands(f) {
		return nil
	}
	return because(cmp.Or(s.mistakes.behind(f), "the system has never served a request, so its file may be wrong: `harness validate` tries each key"))
}

func (s *systemFile) readsNeverWorked(f check.Finding) []trouble {
	switch {
	case s.demands(f):
		return nil
	case isWrongAnswer(s.table, f):
		return because(s.mistakes.blind)
	}
	return because(s.mistakes.behind(f))
}

// behind describes the operation that has never worked, if a finding is about a wait for it.
func (m fileMistakes) behind(f check.Finding) string {
	if f.Check == plan.FindStart && m.unserved || f.Check == findFinalReads && m.reads {
		return m.unanswered
	}
	return ""
}

// adviseOnFile names the key to correct in findings that are unknown for another reason. It returns a further finding if the load is too
// weak because one kind of operation has never worked.
func (s *systemFile) adviseOnFile(findings []check.Finding) (more []check.Finding) {
	for i, f := range findings {
		switch advice := s.mistakes.behind(f); {
		case f.Verdict != check.Unknown:
		case advice != "" && !s.excuseGaveAdvice(f):
			findings[i].Summary += "; " + advice
		case f.Check == check.NameLoad && s.mistakes.unanswered != "":
			more = []check.Finding{{Check: runfolder.SystemFileFinding, Verdict: check.Unknown, Summary: s.mistakes.unanswered}}
		}
	}
	return more
}

// excuseGaveAdvice reports whether the excuse of a finding has already said what [fileMistakes.behind] returns.
func (s *systemFile) excuseGaveAdvice(f check.Finding) bool {
	if f.Excuse == excuseNeverRead {
		return !isWrongAnswer(s.table, f)
	}
	return f.Excuse == excuseNeverServed
}

// isUnproven reports whether only the system file can explain that nothing was served.
func (s *systemFile) isUnproven(findings []check.Finding) bool {
	return s.mistakes.unserved && len(s.course.Exits) == 0 &&
		slices.ContainsFunc(findings, func(f check.Finding) bool {
			return f.Check == plan.FindStart && f.Verdict == check.Unknown && !blamesCPU(f)
		})
}

// neverAnswered describes the first kind of operation that was tried before any fault and never succeeded; "" if there is none. "reads"
// says that the final reads are of such a kind.
func (s *systemFile) neverAnswered(history []load.Operation) (text string, reads bool) {
	works := map[load.Kind]bool{}
	for _, op := range history {
		if op.Outcome == load.OK {
			works[op.Kind] = true
		}
	}
	for _, op := range history {
		if works[op.Kind] || len(op.Attempts) == 0 || len(s.course.Faults) > 0 && op.Call > s.course.Faults[0].From {
			continue
		}
		if text == "" {
			text = fmt.Sprintf("no %s has ever succeeded: %s: correct %s", op.Kind, s.exchange(op), s.keyOf(op, len(works) > 0))
		}
		reads = reads || !op.Writes()
	}
	return text, reads
}

// neverRead describes a get that missed a write with no fault in between, if no get has ever returned a written value. A wrong path
// looks like a missing key, and a wrong expression like a wrong value.
func (s *systemFile) neverRead(history []load.Operation) string {
	if len(s.system.Client.Requests) == 0 && len(s.system.Client.Command) == 0 {
		return "" // the driver is ours
	}
	written, acknowledged, text := map[string][]string{}, map[string]load.Operation{}, ""
	for _, op := range history {
		if op.Input != "" {
			written[op.Key] = append(written[op.Key], op.Input)
		}
	}
	for _, op := range history {
		w, found := acknowledged[op.Key]
		switch {
		case op.Outcome != load.OK:
		case op.Kind == load.Put || op.Kind == load.Append:
			acknowledged[op.Key] = op
		case op.Kind == load.Delete:
			delete(acknowledged, op.Key)
		case op.Kind != load.Get:
		case slices.ContainsFunc(written[op.Key], func(v string) bool { return strings.HasSuffix(op.Output, v) }):
			return ""
		case text == "" && found && w.Return < op.Call &&
			!slices.ContainsFunc(s.course.Faults, func(f check.Fault) bool { return f.From < op.Return && w.Call < f.End() }):
			text = fmt.Sprintf("but no get has ever returned a written value: after %s, %s: correct %s, or that of %s",
				s.exchange(w), s.exchange(op), s.keyOf(op, true), w.Kind)
		}
	}
	return text
}

// requestName returns the name of an operation under `client: requests`.
func requestName(op load.Operation) string {
	if op.Kind == load.CAS && op.Expect == 0 && op.ExpectValue == "" {
		return "create"
	}
	return string(op.Kind)
}

// exchange returns the first request of an operation that did not succeed, or else its last, with the answer.
func (s *systemFile) exchange(op load.Operation) string {
	if len(op.Attempts) == 0 {
		return string(op.Kind)
	}
	a, request := op.Attempts[0], strings.TrimSpace(fmt.Sprintf("%s %s %s", op.Kind, op.Key, op.Input))
	if send := s.system.Client.Requests[requestName(op)].Send; send != "" {
		values := map[string]string{"key": op.Key, "value": op.Input, "expect": op.ExpectValue, "revision": fmt.Sprint(op.Expect)}
		request = yamlfile.Expand(send, func(name string) string { return values[name] })
	}
	answer := a.Err
	if op.Outcome == load.OK {
		if a, answer = op.Attempts[len(op.Attempts)-1], "ok"; op.Kind == load.Get && op.Found {
			answer = fmt.Sprintf("the value %.80q", op.Output)
		} else if op.Kind == load.Get {
			answer = "no value"
		}
	}
	if a.Status != 0 {
		answer = fmt.Sprintf("status %d, %s", a.Status, answer)
	}
	return fmt.Sprintf("`%s` to %s got %s", request, a.URL, answer)
}

// keyOf returns the key of the system file that is most likely wrong. "reached" means that other operations have succeeded.
func (s *systemFile) keyOf(op load.Operation, reached bool) string {
	switch c := s.system.Client; {
	case len(c.Requests) > 0 && (reached || op.Attempts[0].Status != 0):
		return "`client: requests: " + requestName(op) + "`"
	case len(c.Command) > 0 && reached:
		return "the program of `client: command`, or `client: operations`"
	case len(c.Command) > 0:
		return "`client: url`, or the program of `client: command`"
	case reached:
		return "`client`, or the node's settings"
	}
	return "`client: url`, `client: driver`, or the port in `command`"
}
