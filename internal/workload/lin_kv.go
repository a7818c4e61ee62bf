package workload

import (
	"strconv"

	"whitewater/pkg/harness/load"
)

// linKV is kv with numbers as keys and values. Maelstrom's nodes get these as they are, so a report has what their logs have.
func linKV() Workload {
	w := keyValue()
	w.Name, w.OnlyByName = "lin-kv", true
	w.Operations = []Operation{{Kind: load.Get, Weight: 3}, {Kind: load.Put, Weight: 1}, {Kind: load.CAS, Weight: 2, Optional: true}}
	w.Clients = func(load.Options) load.Workload {
		return load.Workload{Final: load.KeyReads(), Generator: func(c load.Client) load.Generator {
			return &registerClient{client: c, weights: load.NewWeights(c.Options.Mix, load.Get, load.Put, load.CAS)}
		}}
	}
	return w
}

// registerClient compares with the value that it has seen last. It reads if it knows none, because Maelstrom's cas creates no key.
type registerClient struct {
	client     load.Client
	weights    load.Weights
	key, value string
}

func (r *registerClient) Next(t load.Turn) load.Operation {
	o, value := r.client.Options, strconv.Itoa(t.ID)
	key := strconv.Itoa(t.ID/(o.OpsPerKey*o.Keys)*o.Keys + r.client.Rand.IntN(o.Keys))
	switch kind := r.weights.Draw(r.client.Rand); {
	case t.ReadsOnly:
	case kind == load.Put:
		return load.Operation{Kind: load.Put, Key: key, Input: value}
	case kind == load.CAS && r.value != "":
		return load.Operation{Kind: load.CAS, Key: r.key, ExpectValue: r.value, Input: value}
	}
	return load.Operation{Kind: load.Get, Key: key}
}

func (r *registerClient) Learn(op load.Operation) {
	switch {
	case op.Outcome != load.OK:
	case op.Kind == load.Get && op.Found:
		r.key, r.value = op.Key, op.Output
	case op.Kind == load.Put, op.Swapped:
		r.key, r.value = op.Key, op.Input
	}
}
