package suite

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

func passes(n int) []Try { return slices.Repeat([]Try{{Legible: true}}, n) }

func failing(test, assertion string, waited time.Duration, errors ...string) Try {
	return Try{Legible: true, Failures: []Failure{{test, assertion}}, Waited: waited, Idle: waited, Errors: errors}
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
		Away:     []Try{failing("lists", "list-7f3 has 0 of 3 items", 0)},
	}
	for name, c := range map[string]struct {
		try  Try
		want Meaning
	}{
		"a request failed":            {failing("pays", "assert 2 == 1", 0, refused), Expected},
		"an error that is usual":      {failing("pays", "assert 2 == 1", 0, "`GET /none` to api got 404"), Wrong},
		"its requests are unreadable": {Try{Failures: []Failure{{"pays", "assert 2 == 1"}}}, Expected},
		"it is flaky":                 {failing("shaky", "assert 9 < 2", 0), Expected},
		"as with a slow service":      {failing("polls", "assert 0 == 1", long), Expected},
		"one too many":                {failing("polls", "assert 2 == 1", time.Second), Wrong},
		"a later wait in vain":        {failing("polls", "assert 'open' == 'gone'", long), Unclear},
		"another test has waited":     {failing("pays", "assert 2 == 1", long), Wrong},
		"no experiment reached it":    {failing("last", "assert 2 == 1", long), Unclear},
		"a failed call of another":    {failing("pays", "OSError: no reply", 0), Expected},
		"the client has given up":     {failing("pays", "ReadTimeout", 0), Expected},
		"a field named timeout":       {failing("pays", "assert {timeout: 2} == {timeout: 1}", 0), Wrong},
		"so has a client in Go":       {failing("pays", "read tcp: i/o timeout", 0), Expected},
		"a time in the message":       {failing("pays", "TimeoutError: 5000ms exceeded", 0), Expected},
		"only the letters":            {failing("pays", "wrong runtime output: 2 != 1", 0), Wrong},
		"a time-out in Rust":          {failing("pays", "Error { kind: TimedOut }", 0), Expected},
		"a value named timeout":       {failing("pays", "AssertionError: timeout: 2 != 1", 0), Wrong},
		"slower than any experiment":  {Try{Legible: true, Failures: []Failure{{"pays", "assert 2 == 1"}}, Slowest: long}, Unclear},
		"other identifiers":           {failing("lists", "list-09c has 0 of 3 items", 0), Expected},
		"other values":                {failing("lists", "list-09c has 2 of 3 items", 0), Unclear},
	} {
		if got := study.Judge(c.try, c.try.Failures[0], true); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestStudy_JudgeKnowsLeftoversAndSleeps(t *testing.T) {
	quick, sleepy := failing("a", "assert 2 == 1", 0), failing("a", "assert 2 == 1", time.Second)
	trips := Study{Calm: passes(5), Tripped: []Try{failing("b", "exists", 0)}}
	if trips.Judge(quick, quick.Failures[0], false) != Expected || trips.Judge(quick, quick.Failures[0], true) != Wrong {
		t.Error("only a try after an interrupted one can trip")
	}
	polling := sleepy
	polling.Polls = 20
	sleeps := Study{Calm: []Try{{Legible: true, Idle: time.Second}}}
	f := sleepy.Failures[0]
	if got := [...]Meaning{sleeps.Judge(sleepy, f, true), trips.Judge(polling, f, true), trips.Judge(sleepy, f, true)}; got != [...]Meaning{Unclear, Unclear, Wrong} {
		t.Errorf("a test that sleeps, one that polls, and one that the host has stalled: %v", got)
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
	if !try.Legible || try.Waited != 60 || try.Idle != 45 || len(try.Errors) != 1 || !slices.Equal(tape.Writes(), []Write{{"POST", 1}, {"POST", 2}}) {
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
