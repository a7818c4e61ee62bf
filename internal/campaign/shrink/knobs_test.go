package shrink

import (
	"reflect"
	"slices"
	"testing"

	"whitewater/internal/plan"
)

func TestKnobs_CanAllGo(t *testing.T) {
	p, err := plan.Parse("knobs", []byte(`
name: knobs
cluster: {nodes: 4}
load: {rate: 9, data: {key_bytes: 9, empty: true}, skew: 0.5, preload: 9, ops_per_key: 9, ops_per_client: 9, readers: 2, bursts: 1s}
timeline:
  - load: pause
  - toxic: {of: n1, direction: in, type: latency, attributes: {latency: 100}, grow: 1s}
  - load: burst
  - load: trickle
expect: {ok: {get: 1}}`))
	if err != nil {
		t.Fatal(err)
	}
	c, changed := knobs()[0](candidateOf(p))
	if !changed || !reflect.DeepEqual(c.base.Load, plan.LoadSpec{Rate: 9}) || c.base.Cluster.Nodes != 0 || c.shape() == candidateOf(p).shape() {
		t.Errorf("left: %+v\n%s", c.base, c.shape())
	}
	if owner, _ := c.owners(); !slices.Equal(owner, []int{0, 1, 0, 2}) {
		t.Errorf("a pause must go together with its end: the episodes are %v", owner)
	}
}
