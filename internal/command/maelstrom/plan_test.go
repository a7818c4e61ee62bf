package maelstrom

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"pgregory.net/rapid"

	"whitewater/internal/driver/registry"
	"whitewater/internal/plan/stage"
)

func parsed(line string) (*Test, error) {
	test, flags := &Test{}, pflag.NewFlagSet("", pflag.ContinueOnError)
	test.AddFlags(flags)
	if err := flags.Parse(Words("harness", strings.Fields("maelstrom --bin "+os.Args[0]+" "+line))[1:]); err != nil {
		return nil, err
	}
	return test, test.check()
}

func TestCheck_Mistakes(t *testing.T) {
	for line, want := range map[string]string{
		"-w set":                             "--workload set: choose from broadcast",
		"--node-count 0":                     "must be from 1 to 100",
		"--nodes n1,n1":                      "write different names",
		"--nodes ../x":                       "write different names",
		"--concurrency 2x":                   "such as 10 or 2n",
		"--concurrency 60n":                  "1 to 256 clients",
		"--rate NaN":                         "--rate NaN: must be from 0",
		"--availability 2":                   "write total",
		"--nemesis fire":                     "choose from partition",
		"--nemesis partition --node-count 1": "no link to cut",
		"--consistency-models causal":        "choose from read-uncommitted",
	} {
		if _, err := parsed(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want …%s…", line, err, want)
		}
	}
}

func TestCheck_Defaults(t *testing.T) {
	test, err := parsed("--concurrency 2n –-nemesis partition")
	if err != nil {
		t.Fatal(err)
	}
	if got, want := fmt.Sprint(test.nodes.Names, test.clients, test.nemesis), "[n1 n2 n3 n4 n5] 10 [partition]"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// Maelstrom's users give a large number so that no key is ever replaced.
func TestCheck_ManyWritesPerKey(t *testing.T) {
	if _, err := parsed("--max-writes-per-key 10000000"); err != nil {
		t.Error(err)
	}
}

func TestWords(t *testing.T) {
	for line, want := range map[string]string{
		"./maelstrom test -- –x": "maelstrom test -- –x", "maelstrom maelstrom-relay x": "maelstrom-relay x", "harness test –x": "test –x",
	} {
		if words := strings.Fields(line); strings.Join(Words(words[0], words[1:]), " ") != want {
			t.Errorf("%s: %q, want %s", line, Words(words[0], words[1:]), want)
		}
	}
}

// Every plan is valid, has each kind of fault, and ends its clients during the last one.
func TestPlan(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		kinds := rapid.SliceOfNDistinct(rapid.SampledFrom(nemeses()), 1, 4, rapid.ID).Draw(t, "nemesis")
		limit := rapid.IntRange(1, 60).Draw(t, "limit")
		test, err := parsed(fmt.Sprintf("-w %s --node-count %d --time-limit %d --nemesis %s --nemesis-interval %d",
			rapid.SampledFrom(registry.Workloads()).Draw(t, "workload"), rapid.IntRange(2, 100).Draw(t, "nodes"), limit, strings.Join(kinds, ","),
			rapid.IntRange(2, 30).Draw(t, "interval")))
		if err != nil {
			t.Fatal(err)
		}
		p, err := test.plan(rapid.Uint64().Draw(t, "seed"))
		if err != nil {
			t.Fatal(err)
		}
		for _, st := range p.Timeline {
			kinds = slices.DeleteFunc(kinds, func(kind string) bool { return strings.HasPrefix(st.Name, kind) })
		}
		last, end := p.Timeline[len(p.Timeline)-2], p.Timeline[len(p.Timeline)-1]
		if _, isFault := last.Action.(stage.Fault); len(kinds) > 0 || !isFault || last.At >= end.At || time.Duration(end.At) != time.Duration(limit)*time.Second {
			t.Fatalf("%v is missing, or the end is wrong:\n%s", kinds, p.Source())
		}
	})
}

func TestDelay_HasTheMean(t *testing.T) {
	for _, name := range distributions() {
		const draws = 10_000
		sum, draw := time.Duration(0), (&Test{latency: 100, latencyDist: name}).delay(1)
		for range draws {
			sum += draw()
		}
		if mean := sum / draws; mean < 95*time.Millisecond || mean > 105*time.Millisecond {
			t.Errorf("seed 1: %s has the mean %v", name, mean)
		}
	}
}
