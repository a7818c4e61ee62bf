package metric

import (
	"math"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

func mono(seconds float64) int64 { return int64((100 + seconds) * 1e9) }

// A node's metric x by the seconds of the run. It is NaN while the node does not answer.
type course func(t float64) float64

func constant(v float64) course { return func(float64) float64 { return v } }

// switches has one course until a moment, and then another.
func switches(at float64, before, after course) course {
	return func(t float64) float64 {
		if t < at {
			return before(t)
		}
		return after(t)
	}
}

func rising(speed, from float64) course {
	return func(t float64) float64 { return math.Floor(from + speed*t) }
}

// watch scrapes n1, n2, … five times a second for 10 s.
func watch(t *testing.T, r Rule, nodes ...course) *Watch {
	t.Helper()
	if r.Selector.Name == "" {
		r.Selector = Selector{Name: "x", text: "x"}
	}
	r.Nodes = []string{"n1", "n2", "n3"}[:len(nodes)]
	w := NewWatch(r)
	for round := range 50 {
		for i, value := range nodes {
			at := float64(round)/5 + float64(i)/20
			s := observe.Sample{Node: r.Nodes[i], Mono: mono(at), ScrapeDuration: time.Millisecond, Series: map[string]float64{"x": value(at)}}
			if math.IsNaN(value(at)) {
				s.Series, s.Err = nil, "refused"
			}
			w.Add(s)
		}
	}
	return w
}

func TestWatch_Always(t *testing.T) {
	down := constant(math.NaN())
	rate, one, equal := Rule{MaxRate: new(10.0)}, Rule{Sum: SumCluster, Min: new(1.0), Max: new(1.0)}, Rule{Equal: true}
	spike := func(until float64) course { return switches(2, constant(0), switches(until, constant(7), constant(0))) }
	pause := []Outage{{"n1", mono(3), mono(5)}}
	for name, c := range map[string]struct {
		rule    Rule
		nodes   []course
		outages []Outage
		want    string
	}{
		"at its limit":           {rate, []course{rising(10, 0)}, nil, "pass"},
		"a little too fast":      {rate, []course{rising(10, 0), rising(12, 0)}, nil, "s on n2"},
		"one burst":              {rate, []course{switches(4, constant(0), constant(11))}, nil, "fail x rose from 0 to 11"},
		"a longer period":        {Rule{MaxRate: new(20.0), Per: 5 * time.Second}, []course{switches(4, constant(0), constant(11))}, nil, "pass"},
		"reset":                  {rate, []course{switches(4, rising(10, 900), rising(10, -40))}, nil, "pass"},
		"too fast after a reset": {rate, []course{switches(4, rising(10, 900), rising(30, -120))}, nil, "fail x rose from 0"},
		"restored after a gap":   {rate, []course{switches(3, constant(0), switches(4, down, constant(900)))}, nil, "pass"},
		"catching up":            {rate, []course{switches(5.5, constant(0), constant(25))}, pause, "pass"},
		"long after its pause":   {rate, []course{switches(7, constant(0), constant(25))}, pause, "fail"},
		"another's pause":        {rate, []course{constant(0), switches(5.5, constant(0), constant(25))}, pause, "fail"},
		"above":                  {Rule{Max: new(6.0)}, []course{spike(2.1)}, nil, "fail x was 7 on n1"},
		"below":                  {Rule{Min: new(1.0)}, []course{constant(1), spike(3)}, nil, "fail x was 0 on n2"},
		"briefly above":          {Rule{Max: new(6.0), For: 2 * time.Second}, []course{spike(3.5)}, nil, "pass"},
		"long above":             {Rule{Max: new(6.0), For: 2 * time.Second}, []course{spike(5)}, nil, "fail x was 7 on n1, and had"},
		"too short to tell":      {Rule{Max: new(6.0), For: time.Minute}, []course{constant(7)}, nil, "unknown it was never seen to hold"},
		"rising together":        {equal, []course{rising(1000, 0), rising(1000, 0)}, nil, "pass"},
		"rising apart":           {equal, []course{rising(10, 0), rising(10, 100)}, nil, "fail for 1s, x was"},
		"briefly apart":          {Rule{Equal: true, For: 3 * time.Second}, []course{spike(4.5), constant(0)}, nil, "pass"},
		"long apart":             {Rule{Equal: true, For: 3 * time.Second}, []course{spike(6), constant(0)}, nil, "fail for 3s, x was 7 on n1, 0 on n2"},
		"behind while paused":    {equal, []course{switches(5.8, constant(1), constant(2)), switches(3.5, constant(1), constant(2))}, pause, "pass"},
		"alone":                  {equal, []course{constant(1)}, nil, "unknown no two nodes"},
		"handing over":           {one, []course{switches(4.3, constant(1), constant(0)), switches(4, constant(0), constant(1))}, nil, "pass"},
		"the one is down":        {one, []course{switches(4, constant(1), down), constant(0)}, nil, "pass"},
		"two, and one is down":   {one, []course{constant(1), switches(5, constant(0), constant(1)), switches(4, constant(0), down)}, nil, "which makes 2"},
		"none":                   {one, []course{switches(4, constant(1), constant(0)), constant(0)}, nil, "which makes 0"},
		"never appears":          {Rule{Selector: Selector{Name: "y", text: "y"}, Sum: SumCluster, Min: new(1.0)}, []course{constant(1)}, nil, "unknown no page has ever shown y"},
		"never answers":          {Rule{Max: new(1.0)}, []course{constant(1), down}, nil, "unknown the page of n2 could never be read (refused)"},
		"always out":             {Rule{Max: new(1.0)}, []course{constant(1)}, []Outage{{"n1", 0, math.MaxInt64}}, "unknown the nodes were not up"},
	} {
		if o := watch(t, c.rule, c.nodes...).Always(c.outages); !strings.Contains(string(o.Verdict)+" "+o.Text, c.want) {
			t.Errorf("%s: got %+v, want %q", name, o, c.want)
		}
	}
}

func TestWatch_Recovered(t *testing.T) {
	equal, down := Rule{Equal: true}, constant(math.NaN())
	for name, c := range map[string]struct {
		rule  Rule
		nodes []course
		want  string
	}{
		"catches up":           {equal, []course{constant(5), switches(8, constant(3), constant(5))}, "pass"},
		"was equal before":     {equal, []course{constant(5), switches(3.9, constant(5), constant(3))}, "fail for 1s, x was 5 on n1, 3 on n2"},
		"no longer a member":   {equal, []course{constant(5), constant(5), constant(3)}, "pass"},
		"one stops to answer":  {Rule{Max: new(1.0)}, []course{constant(0), switches(4, constant(0), down)}, "unknown after recovery, the page of n2 failed"},
		"only for a moment":    {Rule{Max: new(1.0)}, []course{constant(0), switches(6, constant(2), switches(6.5, constant(1), constant(2)))}, "fail x was 2 on n2"},
		"calms down":           {Rule{MaxRate: new(0.0)}, []course{constant(0), switches(6, rising(9, 0), constant(54))}, "pass"},
		"keeps rising":         {Rule{MaxRate: new(0.0)}, []course{constant(0), rising(1, 0)}, "fail x rose"},
		"the sum is of member": {Rule{Sum: SumCluster, Min: new(1.0), Max: new(1.0)}, []course{constant(0), constant(1), constant(1)}, "pass"},
	} {
		c.rule.AfterRecovery = true
		if o := watch(t, c.rule, c.nodes...).Recovered(mono(4), []string{"n1", "n2"}); !strings.Contains(string(o.Verdict)+" "+o.Text, c.want) {
			t.Errorf("%s: got %+v, want %q", name, o, c.want)
		}
	}
}

func TestWatch_NoScheduleOfScrapesAccusesASoundCounter(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := NewWatch(Rule{Selector: Selector{Name: "x"}, Nodes: []string{"n1"}, MaxRate: new(10.0)})
		now, start, offset := 0.0, 1.0, 0.0
		for range rapid.IntRange(2, 60).Draw(t, "scrapes") {
			if rapid.IntRange(0, 9).Draw(t, "restart") == 0 {
				start, offset = start+1, rapid.Float64Range(0, 1e6).Draw(t, "restored")
			}
			now += rapid.Float64Range(0, 2).Draw(t, "pause")
			took := rapid.Float64Range(0, 3).Draw(t, "took")
			read := now + took*rapid.Float64Range(0, 1).Draw(t, "read")
			value := math.Floor(offset) + 10*math.Floor(read) // all events of a second come at once
			w.Add(observe.Sample{Node: "n1", Mono: mono(now), ScrapeDuration: time.Duration(took * 1e9), Start: start, Series: map[string]float64{"x": value}})
			now += took
		}
		if o := w.Always(nil); o.Verdict == check.Fail {
			t.Fatal(o.Text)
		}
	})
}

func TestWatch_PlotsKeepAShortSpike(t *testing.T) {
	w := NewWatch(Rule{Selector: Selector{Name: "x"}, Nodes: []string{"n1"}, MaxRate: new(10.0)})
	for i := range 5000 {
		w.Add(observe.Sample{Node: "n1", Mono: mono(float64(i)), Series: map[string]float64{"x": switches(777, rising(1, 0), rising(1, 50))(float64(i))}})
	}
	plots := w.Plots(w.Always(nil))
	if len(plots) != 2 || len(plots[1].Limits) != 1 {
		t.Fatalf("%d plots", len(plots))
	}
	highest, points := 0.0, plots[1].Lines[0].Parts[0]
	for _, p := range points {
		highest = max(highest, p.Value)
	}
	if highest < 25 || len(points) > mostPoints {
		t.Errorf("%d points up to %v", len(points), highest)
	}
}

func TestSelector(t *testing.T) {
	key := observe.Key("calls_total", "code", "503", "path", `/a,"b"}`)
	for text, want := range map[string]bool{
		`calls_total`: true, `calls`: false, ` calls_total { } `: true, `calls_total{code="503",}`: true, `calls_total{code='50.'}`: false,
		`calls_total{code=~"5.."}`: true, `calls_total{code=~"5|4"}`: false, `calls_total{code!~"2.*", path="/a,\"b\"}"}`: true,
		`calls_total{code!="503"}`: false, `calls_total{node=""}`: true, "calls_total{code=~`\\d+`}": true,
	} {
		if s, err := ParseSelector(text); err != nil || s.Matches(key) != want {
			t.Errorf("%s: %v, want a match: %v", text, err, want)
		}
	}
	for _, text := range []string{"", "rate(x[1m])", "x > 3", "x{code=503}", `x{a="1" b="2"}`, `x{a=~"a)(b"}`, `x{a=~"\d"}`} {
		if _, err := ParseSelector(text); err == nil {
			t.Errorf("%s was read", text)
		}
	}
}

func FuzzParseSelector(f *testing.F) {
	f.Add(`x{a=~"b.*",c!='d'}`)
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := ParseSelector(text); err == nil && s.Matches("other_"+s.Name) {
			t.Errorf("%q matches another name", text)
		}
	})
}
