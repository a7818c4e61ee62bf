package judge

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const reportSuccess = `report each success that the harness cannot see with echo >>"$WHITEWATER_SERVED"`

// unservedBecause says how the drivers were refused around the faults; "" if they were served, or if nothing shows that they were not.
func (t *testCommands) unservedBecause() string {
	if t.plan.Load.Off || t.system.Has(system.Clients) {
		return ""
	}
	if refusal := t.refusalThroughout(); refusal != "" {
		return fmt.Sprintf("there was no load: no request of the drivers was served before or during a fault (%s): "+
			"correct the drivers, let the health check wait until the service works, or %s", refusal, reportSuccess)
	}
	if t.commands.Astray > 0 && len(t.commands.Load) == 0 {
		return "there was no load: the drivers reached no service, and their calls found nothing on localhost or no route: " +
			"call the services by their names, or " + reportSuccess
	}
	if p := t.commands.Unserved; p != nil {
		return fmt.Sprintf("no request of the drivers was served in the %v after the faults (%s), and no check noticed: "+
			"add an eventually_ command that needs the service, raise `recovery`, or %s", time.Duration(p.To-p.From).Round(time.Second), p.Refusal, reportSuccess)
	}
	return ""
}

// refusalThroughout returns a refusal that no fault explains, if nothing was served until the last fault ended.
func (t *testCommands) refusalThroughout() (refusal string) {
	const aftermath = int64(time.Second)
	var end int64 // faults of the first start need no load
	for _, f := range t.course.Faults {
		if f.From >= t.course.Start {
			end = max(end, f.End())
		}
	}
	for _, p := range t.commands.Load {
		explains := func(f check.Fault) bool { return f.From <= p.To && p.From-aftermath <= f.End() }
		switch {
		case end != 0 && p.From > end:
		case p.Heard() > 0:
			return ""
		case !slices.ContainsFunc(t.course.Faults, explains):
			refusal = p.Refusal
		}
	}
	return refusal
}

// idleSuiteBecause says why the last pass of the suite means nothing; "" if it does mean something.
func (t *testCommands) idleSuiteBecause() string {
	if why := t.suite.emptyBecause(); why != "" {
		return why
	}
	for _, x := range t.commands.succeeded() {
		if x.Seen.IsEmpty { // a later pass of its round had tests
			continue
		}
		if x.Command == runfolder.SuiteCommand(runfolder.Eventually) && t.system.Machines && x.Answers.Heard() == 0 {
			return "the suite passed, but none of its requests was served: see that it calls the services and skips no test, or " + reportSuccess
		}
	}
	return ""
}
