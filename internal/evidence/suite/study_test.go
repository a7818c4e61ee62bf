package suite

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
)

func passes(n int) []Try { return slices.Repeat([]Try{{Legible: true}}, n) }

func failing(test, assertion string, waited time.Duration, errors ...string) Try {
	return Try{Legible: true, Failures: []Failure{{Test: test, Assertion: assertion}}, Waited: waited, Idle: waited, Errors: errors}
}

// taped returns a try of one failed test. A request is its name, and after a colon its error.
func taped(assertion string, requests ...string) Try {
	var tape Tape
	for _, text := range requests {
		name, how, hasFailed := strings.Cut(text, ":")
		r := Request{Name: name}
		if hasFailed {
			r.Error = name + " got " + how
			r.Refused = how != "409"
		}
		tape.Add(r)
	}
	try := tape.Try()
	try.Failures = []Failure{{Test: "pays", Assertion: assertion}}
	return try
}

func TestStudy_Judge(t *testing.T) {
	const refused, long = "`POST /pay` to api got 503", 5 * time.Second
	study := Study{
		Calm: append(passes(5), failing("shaky", "assert 3 < 2", 0), Try{Legible: true, Errors: []string{"`GET /none` to api got 404"}}),
		Slow: []Try{
			failing("polls", "assert 0 == 1", long),
			failing("pays", "assert 503 == 200", 0, refused),
			failing("ships", "OSError: no reply", 0, "`GET /` to api got no reply"),
		},
		Patience: long,
		Cut:      []Try{failing("lists", "list-7f3 has 0 of 3 items", 0)},
	}
	limited := failing("pays", "Timeout of 2000ms exceeded", 0)
	limited.Failures[0].Took = 2010 * time.Millisecond
	slowed := failing("pays", "too slow", 0)
	slowed.Served = 3 * time.Second
	for name, c := range map[string]struct {
		try  Try
		want Meaning
	}{
		"an error has ended it":        {taped("KeyError", "POST", "GET:nothing"), Expected},
		"it quotes a refusal":          {taped("assert 502 == 200", "POST:502", "DELETE"), Expected},
		"a failed call of another":     {taped("OSError: no reply", "POST:nothing", "DELETE"), Expected},
		"it has retried":               {taped("assert 2 == 1", "POST:nothing", "POST", "GET"), Stopped},
		"the next test sends the same": {taped("KeyError", "POST:500", "POST", "GET"), Stopped},
		"likewise, with the status":    {taped("assert 500 == 200", "POST:500", "POST", "GET"), Expected},
		"it went on after an error":    {taped("assert 2 == 1", "POST:nothing", "GET"), Stopped},
		"its retry has a conflict":     {taped("assert 409 == 201", "POST:nothing", "POST:409", "DELETE"), Stopped},
		"an error that is usual":       {failing("pays", "assert 2 == 1", 0, "`GET /none` to api got 404"), Wrong},
		"its requests are unreadable":  {Try{Failures: []Failure{{Test: "pays", Assertion: "assert 2 == 1"}}}, Stopped},
		"it is flaky":                  {failing("shaky", "assert 9 < 2", 0), Expected},
		"as with a slow service":       {failing("polls", "assert 0 == 1", long), Waited},
		"as with a cut link":           {failing("lists", "list-09c has 2 of 3 items", 0), Waited},
		"one too many":                 {failing("polls", "assert 2 == 1", time.Second), Wrong},
		"a later wait in vain":         {failing("polls", "assert 'open' == 'gone'", long), Waited},
		"another test has waited":      {failing("pays", "assert 2 == 1", long), Wrong},
		"no experiment reached it":     {failing("last", "assert 2 == 1", long), Waited},
		"only the words":               {failing("pays", "the order that timed out is charged twice", 0), Wrong},
		"its runner has ended it":      {limited, Waited},
		"slow replies":                 {slowed, Waited},
		"slower than any experiment":   {Try{Legible: true, Failures: []Failure{{Test: "pays"}}, Slowest: long}, Waited},
	} {
		if got := study.Judge(c.try, c.try.Failures[0], Circumstances{AfterPass: true, HalfDone: true}); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestStudy_JudgeTellsATimeLimitFromAWrongResult(t *testing.T) {
	const report = `<testsuite><testcase name="a" time="%v"/><testcase name="b" time="%v"><failure message=%q/></testcase></testsuite>`
	for _, c := range []struct {
		other, took float64 // in seconds; the slowest reply takes two
		says        string
		want        Meaning
	}{
		{0.1, 2, "[1200, 1200]: want 1 charge, got 2", Wrong},
		{0.1, 2, "the balance is 2000", Wrong},
		{0.1, 2, "after a timeout 2 charges exist", Wrong},
		{0.1, 2, "the first timed out after 2s: got 2 charges, want 1", Wrong},
		{2, 1, "charged twice", Wrong},
		{0.1, 0.1, "charged twice", Wrong},
		{0.1, 1, "execution expired", Waited},
		{0.1, 1, "stopped at step 1 of 3", Waited},
		{0.1, 2, "Failed: Timeout (>2.0s) from pytest-timeout.", Waited},
		{0.1, 2, "This test was aborted after 2 seconds", Waited},
		{0.1, 2, "execution exceeded timeout of 500 ms by 1500 ms", Waited},
		{0.1, 2, "the order took 2.01 s", Waited},
	} {
		try := Try{Legible: true, Slowest: 2003 * time.Millisecond}
		try = new(Reader).Failed(try, "", []Report{{Text: fmt.Appendf(nil, report, c.other, c.took, c.says)}})
		if got := (Study{Calm: passes(5)}).Judge(try, try.Failures[0], Circumstances{AfterPass: true, HalfDone: true}); got != c.want {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

func TestStudy_JudgeKnowsLeftoversAndSleeps(t *testing.T) {
	quick, sleepy := failing("a", "assert 2 == 1", 0), failing("a", "assert 2 == 1", time.Second)
	f := quick.Failures[0]
	clean := Circumstances{AfterPass: true}
	trips := Study{Calm: passes(5), Tripped: []Try{failing("b", "exists", 0)}}
	if trips.Judge(quick, f, Circumstances{}) != Tripped || trips.Judge(quick, f, clean) != Wrong {
		t.Error("only a try after an interrupted one can trip")
	}
	polling := sleepy
	polling.Polls = 20
	sleeps := Study{Calm: []Try{{Legible: true, Idle: time.Second}}}
	if got := [...]Meaning{sleeps.Judge(sleepy, f, clean), trips.Judge(polling, f, clean), trips.Judge(sleepy, f, clean)}; got != [...]Meaning{Waited, Waited, Wrong} {
		t.Errorf("a test that sleeps, one that polls, and one that the host has stalled: %v", got)
	}
}

func TestStudy_Compare(t *testing.T) {
	passed := func(requests ...string) Try {
		try := taped("", requests...)
		try.Failures = nil
		return try
	}
	retried, wentOn := taped("2 != 1", "POST:nothing", "POST", "GET"), taped("2 != 1", "POST:nothing", "GET")
	for name, c := range map[string]struct {
		try     Try
		control []Try
		want    Control
	}{
		"it passes":                {retried, []Try{passed("POST", "GET")}, Mishandled},
		"it fails in another way":  {retried, []Try{taped("0 != 1", "POST", "GET")}, Mishandled},
		"it fails alike":           {retried, []Try{taped("3 != 1", "POST", "GET")}, AlsoClean},
		"another test fails alike": {retried, []Try{failing("ships", "2 != 1", 0)}, Unlike},
		"the fault has missed":     {retried, nil, Unlike},
		"only the data differs":    {wentOn, []Try{passed("POST:nothing", "GET")}, Mishandled},
		"the control had no error": {wentOn, []Try{passed("POST", "GET")}, Unlike},
		"it has hit another test":  {wentOn, []Try{passed("POST", "GET", "POST:nothing", "GET")}, Unlike},
	} {
		if got := (Study{Calm: passes(2)}).Compare(c.try, c.try.Failures[0], c.control); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestTape(t *testing.T) {
	var tape Tape
	for _, r := range []Request{
		{Name: "POST", Writes: true, Sent: 0, Ended: 10},
		{Name: "GET", Sent: 30, Ended: 35, Error: "404"},
		{Name: "GET", Sent: 60, Ended: 70, Error: "404"},
		{Name: "POST", Writes: true, Sent: 500, Ended: 510},
		{Name: "GET", Sent: 511, Ended: 512},
	} {
		tape.Add(r)
	}
	try := tape.Try()
	if !try.Legible || try.Waited != 60 || try.Idle != 45 || len(try.Errors) != 1 || !slices.Equal(tape.Writes(), []Write{{"POST", 1, false}, {"POST", 2, false}}) {
		t.Errorf("%+v, %v", try, tape.Writes())
	}
	tape.Add(Request{Name: "HEAD", Sent: 600, Ended: 601})
	tape.Add(Request{Name: "GET", Sent: int64(time.Second)})
	if polls := tape.Try().Polls; polls != 1 {
		t.Errorf("%d polls", polls)
	}
	if tape.Add(Request{Opaque: true}); tape.Try().Legible || new(Tape).Try().Legible {
		t.Error("a try with a turn, or without requests, is legible")
	}
}

func TestChance_AgreesWithATable(t *testing.T) {
	// The lady who tastes tea: 4 of 4, and at least 3 of 4.
	for want, got := range map[float64]float64{1.0 / 70: chance(4, 4, 0, 4), 17.0 / 70: chance(3, 4, 1, 4), 1: chance(0, 4, 2, 4)} {
		if math.Abs(got-want) > 1e-9 {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

// accused returns how often a suite with a flakiness is blamed on a system that adds failures of its own.
func accused(dice *rand.Rand, flakiness, broken float64, calmTries int) float64 {
	const runs = 1000
	draw := func(broken float64) Try {
		switch {
		case dice.Float64() < broken:
			return failing("a", "assert 500 == 200", 0, "got 500")
		case dice.Float64() < flakiness:
			return failing("b", "flake", 0)
		}
		return Try{Legible: true}
	}
	n := 0
	for range runs {
		var study Study
		for range calmTries {
			study.Calm = append(study.Calm, draw(0))
		}
		var after []Try
		hasPassed := func() bool {
			return len(after) >= LeastPasses && count(after[len(after)-LeastPasses:], Try.HasFailed) == 0
		}
		for !hasPassed() && count(after, Try.HasFailed) < DecidingFailures {
			after = append(after, draw(broken))
		}
		if !hasPassed() && study.Luck(after) == NoLuck {
			n++
		}
	}
	return float64(n) / runs
}

func TestStudy_LuckBlamesOnlyBrokenSystems(t *testing.T) {
	const seed = 1
	dice := rand.New(rand.NewPCG(seed, 0))
	for _, flakiness := range []float64{0, 0.02, 0.1, 0.33, 0.5} {
		for _, calmTries := range []int{7, 60} {
			if share := accused(dice, flakiness, 0, calmTries); share > 0.02 {
				t.Errorf("seed %d: a flakiness of %v and %d calm tries accuse %v of the sound systems", seed, flakiness, calmTries, share)
			}
			if share := accused(dice, flakiness, 1, calmTries); share < 1 {
				t.Errorf("seed %d: a flakiness of %v and %d calm tries blame only %v of the broken systems", seed, flakiness, calmTries, share)
			}
		}
	}
}

func TestStudy_LuckTellsFlakesFromOtherFailures(t *testing.T) {
	type tries = []Try
	pass := Try{Legible: true}
	flake := failing("b", "flake", 0)
	refused := failing("a", "assert 503 == 200", 0, "got 503")
	flakeIn := func(test string) Try { return failing(test, "flake", 0) }
	oneFlake := Study{Calm: slices.Repeat(tries{pass, pass, pass, flake}, 15)}
	manyFlakes := Study{Calm: append(passes(20), flakeIn("c"), flakeIn("d"), flakeIn("e"), flakeIn("f"), flakeIn("g"))}
	asEver := tries{pass, pass, flake, pass, pass, flake, pass, flake}
	for name, c := range map[string]struct {
		study Study
		tries tries
		want  Luck
	}{
		"flakes after a long recovery":  {oneFlake, append(slices.Repeat(tries{refused}, 30), asEver...), BadLuck},
		"refusals, and a flake at last": {oneFlake, tries{pass, pass, refused, pass, pass, refused, pass, flake}, MayBeLuck},
		"refusals alone":                {oneFlake, tries{pass, pass, refused, pass, pass, refused, pass, refused}, NoLuck},
		"flakes, and a new one at last": {oneFlake, tries{flake, pass, pass, flake, pass, flakeIn("x")}, MayBeLuck},
		"more of many rare flakes":      {manyFlakes, tries{flakeIn("x"), pass, pass, flakeIn("y"), pass, flakeIn("z")}, MayBeLuck},
	} {
		if got := c.study.Luck(c.tries); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestRepeats(t *testing.T) {
	few, many := Study{Calm: passes(5)}, Study{Calm: passes(60)}
	for name, c := range map[string]struct {
		repeats           Repeats
		study             Study
		confirmed, enough bool
	}{
		"none yet":               {Repeats{}, many, false, false},
		"at once":                {Repeats{Recurred: []int{1}}, many, true, true},
		"few calm tries":         {Repeats{Recurred: []int{1}}, few, false, false},
		"few, but twice":         {Repeats{Recurred: []int{1, 1}}, few, true, true},
		"each time, but so late": {Repeats{Recurred: []int{40, 50, 60, 70}}, many, false, true},
		"never":                  {Repeats{Missed: 2}, many, false, true},
	} {
		if c.repeats.Confirm(c.study) != c.confirmed || c.repeats.AreEnough(c.study) != c.enough {
			t.Error(name)
		}
	}
}
