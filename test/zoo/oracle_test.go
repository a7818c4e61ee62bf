package zoo

import (
	"fmt"
	"strings"
	"testing"
)

// verdicts is the right verdict of a run, and the reason. It has two only where the rules allow both.
type verdicts struct {
	right []string
	why   string
	says  []string // the output of the harness must contain each
	omits []string // and none of these
}

func (v verdicts) allow(verdict string) bool { return oneOf(verdict, v.right...) }

func (v verdicts) saying(text string) verdicts {
	v.says = append(v.says, text)
	return v
}

func (v verdicts) notSaying(text string) verdicts {
	v.omits = append(v.omits, text)
	return v
}

// flawsIn says what is wrong with the words of an output; "" if nothing is.
func (v verdicts) flawsIn(output string) string {
	var flaws []string
	for _, text := range v.says {
		if !strings.Contains(output, text) {
			flaws = append(flaws, fmt.Sprintf("it does not say %q", text))
		}
	}
	for _, text := range v.omits {
		if strings.Contains(output, text) {
			flaws = append(flaws, fmt.Sprintf("it says %q", text))
		}
	}
	return strings.Join(flaws, ", and ")
}

func pass(why string) verdicts    { return verdicts{right: []string{"pass"}, why: why} }
func fail(why string) verdicts    { return verdicts{right: []string{"fail"}, why: why} }
func unknown(why string) verdicts { return verdicts{right: []string{"unknown"}, why: why} }
func failOrUnknown(why string) verdicts {
	return verdicts{right: []string{"fail", "unknown"}, why: why}
}

// oracle follows docs/concepts/verdicts.md, and knows what the service really does. The first rule that applies decides.
func oracle(c combination) verdicts {
	if c.hasSuite() {
		return suiteOracle(c)
	}
	if c.isPooled() {
		return pooledOracle(c)
	}
	does := behaviour(c)
	// A second worker takes over the work of a first one that hangs. Each replica of a server must answer.
	stuck := does == "hangs" && (c.serves() || !c.sparesReplica())
	leavesOrdersOpen := stuck && c.polls() && c.hasLoad()
	switch {
	case does == "asserts":
		return fail("a failed assertion or a runtime error is a crash under every restart policy")
	case oneOf(does, "exits-1", "panics", "crash-loops") && c.restart == "no":
		return fail("the service exits, and has no restart policy")
	case does == "exits-0" && c.restart != "always":
		return fail("a service that stayed in the calm system exits with 0, and nothing starts it again")

	case does == "repeats-write" && c.check == "draining":
		return failOrUnknown("the check sees a double charge, and passes later only because it has removed the evidence")
	case does == "repeats-write" && c.hasCheck():
		return fail("the check sees a double charge at each try")

	case (stuck || does == "crash-loops") && c.recovery != "none":
		return fail("the steady state does not return within the time of recovery")
	case leavesOrdersOpen && c.check == "instant":
		return fail("the check sees open orders at each try")
	case leavesOrdersOpen && c.check == "patient":
		return fail("the check is killed on a system that never came back")
	case leavesOrdersOpen && c.check == "draining":
		return failOrUnknown("the check sees open orders, and passes later only because it has removed the evidence")
	case stuck || does == "crash-loops":
		return unknown("the steady state does not return, but nobody has promised a time")

	case c.hasLoad() && !c.hasCheck():
		return unknown("there are drivers, but no check runs after the fault")
	case does == "repeats-write":
		return pass("the steady state returns, and no check looks for a double charge")
	case does == "hangs":
		return pass("the other replica goes on polling")
	case oneOf(does, "exits-0", "exits-1", "panics"):
		return pass("the service exits on an error from its faulted database, and its restart policy brings it back")
	}
	return pass("the system is sound under this fault")
}

// behaviour returns the reaction that the fault triggers; "" if there is none.
func behaviour(c combination) string {
	if c.reacts() || (c.reaction == "crash-loops" && c.restartsService()) {
		return c.reaction
	}
	return ""
}

// A zoo of only broken systems, or only sound ones, would accept a harness that always gives the same verdict.
func TestOracle_DemandsEachVerdict(t *testing.T) {
	demanded := map[string]int{}
	for _, c := range cover(coverSeed) {
		if right := oracle(c).right; len(right) == 1 {
			demanded[right[0]]++
		}
	}
	for _, verdict := range []string{"pass", "fail", "unknown"} {
		if demanded[verdict] < 10 {
			t.Errorf("only %d combinations demand the verdict %s", demanded[verdict], verdict)
		}
	}
	t.Log(demanded)
}
