package shrink

import (
	"strings"
	"testing"

	"whitewater/internal/plan"
)

const rotation = `
name: rotation
best_effort: true
timeline:
  - await: {ops: 10}
  - {bind: leader, as: N1}
  - {partition: {groups: [N1, rest]}, name: partition-1}
  - await: {elected: not N1}
  - await: {ops: 20}
  - {power: leader not N1, as: N2, name: power-2}
  - {bind: all not N2 not N1, as: N3}
  - {partition: {groups: [N3, rest]}, name: partition-3}
  - {heal: partition-1, after: 75ms}
  - heal: power-2
  - await: {ops: 5}
  - {bind: leader not N3, as: N4}
  - pin: {node: N4, clients: 2}
  - {partition: {groups: [N4, rest]}, name: partition-4}
  - heal: partition-3
  - await: {elected: not N4}
  - await: {ops: 40}
  - {kill: follower not N4, name: kill-5}
  - heal: partition-4
  - heal: kill-5
  - unpin: true
  - await: {ops: 7}
expect: {ok: {get: 1}}
`

func TestKeeping(t *testing.T) {
	p, err := plan.Parse("rotation.yaml", []byte(rotation))
	if err != nil {
		t.Fatal(err)
	}
	for episode, want := range map[int]string{
		0: "await: {ops: 10} - bind: leader as: N1 - partition: {groups: [N1, rest]} name: partition-1 - await: {elected: all not N1}" +
			" - await: {ops: 20} - heal: partition-1 after: 75ms - await: {ops: 5}",
		2: "await: {ops: 10} - bind: leader as: N2 - bind: minority not N2 as: N3 - partition: {groups: [N3, rest]} name: partition-3" +
			" - await: {ops: 5} after: 75ms - heal: partition-3 - await: {ops: 40}",
		3: "await: {ops: 10} - bind: leader as: N4 - pin: {node: N4, clients: 2} - partition: {groups: [N4, rest]} name: partition-4" +
			" - await: {elected: all not N4} - await: {ops: 40} - heal: partition-4 - unpin: true - await: {ops: 7}",
	} {
		left, err := candidateOf(p).keeping(func(e int) bool { return e == episode }).plan()
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(strings.Fields(string(left.Source())), " "); !strings.Contains(got, "timeline: - "+want+" best_effort") {
			t.Errorf("episode %d alone is\n%s\nwant\n%s", episode, got, want)
		}
	}
	if text, err := p.Marshal(); err != nil || !strings.Contains(string(text), "all not N2 not N1") {
		t.Errorf("the plan itself has changed (%v):\n%s", err, text)
	}
}

func TestKeeping_OneUnpinForEachPin(t *testing.T) {
	p, err := plan.Parse("pins.yaml", []byte(`
name: pins
best_effort: true
timeline:
  - {bind: leader, as: N1}
  - pin: {node: N1, clients: 2}
  - {pause: N1, name: pause-1}
  - heal: pause-1
  - unpin: true
  - {bind: leader, as: N2}
  - pin: {node: N2, clients: 2}
  - {kill: N2, name: kill-2}
  - heal: kill-2
  - unpin: true
expect: {ok: {get: 1}}
`))
	if err != nil {
		t.Fatal(err)
	}
	for episode := range 2 {
		left, err := candidateOf(p).keeping(func(e int) bool { return e == episode }).plan()
		if err != nil {
			t.Fatal(err)
		}
		if text := string(left.Source()); strings.Count(text, "unpin:") != 1 || strings.Index(text, "unpin:") < strings.Index(text, "heal:") {
			t.Errorf("episode %d alone is\n%s", episode, text)
		}
	}
}
