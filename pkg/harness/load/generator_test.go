package load

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

type step struct {
	kind Kind
	key  string
}

func newGenerator(o Options, number int) Generator {
	return Mixed(Client{Number: number, Rand: clientRand(o.Seed, number, "steps"), Options: o})
}

func draw(g Generator, n int) []step {
	var steps []step
	for range n {
		op := g.Next(Turn{})
		steps = append(steps, step{op.Kind, op.Key})
	}
	return steps
}

func TestGenerator_DependsOnSeedAndNumberAlone(t *testing.T) {
	o := Options{Seed: 7}.withDefaults()
	alone := draw(newGenerator(o, 3), 100)
	other, third := newGenerator(o, 2), newGenerator(o, 3)
	var beside []step
	for range 100 {
		draw(other, 1)
		beside = append(beside, draw(third, 1)...)
	}
	same := cmp.Comparer(func(a, b step) bool { return a == b })
	if diff := cmp.Diff(alone, beside, same); diff != "" {
		t.Errorf("another client's steps changed these: %s", diff)
	}
	if cmp.Equal(alone, draw(newGenerator(o, 4), 100), same) {
		t.Error("two clients draw the same steps")
	}
	o.Seed = 8
	if cmp.Equal(alone, draw(newGenerator(o, 3), 100), same) {
		t.Error("two seeds draw the same steps")
	}
}

func TestGenerator_KeepsSortsApartAndRetiresKeys(t *testing.T) {
	o := Options{Clients: 2, Keys: 3, OpsPerKey: 10}.withDefaults()
	count := map[string]int{}
	kinds := map[Kind]int{}
	for _, s := range draw(newGenerator(o, 1), 1000) {
		count[s.key]++
		kinds[s.kind]++
		if onlyAppended := strings.HasPrefix(s.key, "a"); s.kind != Get && onlyAppended != (s.kind == Append) {
			t.Errorf("%s of %s", s.kind, s.key)
		}
	}
	for key, n := range count {
		if n > 30 {
			t.Errorf("key %s has %d steps", key, n)
		}
	}
	for _, kind := range Kinds() {
		if got, want := kinds[kind], 10*defaultMix()[kind]; got < want/2 || got > want*2 {
			t.Errorf("%d of 1000 steps are %s, want about %d", got, kind, want)
		}
	}
}

func TestOnlyLocal(t *testing.T) {
	local, called := Operation{Attempts: []Attempt{{Local: true}}}, Operation{Attempts: []Attempt{{Local: true}, {}}}
	for _, tc := range []struct {
		history []Operation
		want    bool
	}{
		{nil, false},
		{[]Operation{{}}, false},
		{[]Operation{{}, local}, true},
		{[]Operation{local, called}, false},
	} {
		if got := OnlyLocal(tc.history); got != tc.want {
			t.Errorf("%+v: %v, want %v", tc.history, got, tc.want)
		}
	}
}

// someKinds is a driver that is never connected.
type someKinds struct {
	Driver
	kinds []Kind
}

func (d someKinds) Kinds() []Kind { return d.kinds }

func TestOptions_ValidateNamesEveryFault(t *testing.T) {
	err := Options{Driver: someKinds{kinds: Kinds()}, Clients: -1, Keys: -1, Rate: -1, Mix: map[Kind]int{"scan": 1, Get: -1}, Deadline: 1}.Validate()
	if err == nil {
		t.Fatal("no error")
	}
	for _, want := range []string{"clients", "keys", "rate", `"scan"`, "mix get", "deadline"} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("%q is not named in: %v", want, err)
		}
	}
	if err := (Options{Driver: someKinds{kinds: Kinds()}}).Validate(); err != nil {
		t.Errorf("options with only a driver: %v", err)
	}
	if err := (Options{Driver: someKinds{kinds: []Kind{Get}}, Mix: map[Kind]int{Put: 1}}).Validate(); err == nil {
		t.Error("no error for a load of writes on a system that has only reads")
	}
}
