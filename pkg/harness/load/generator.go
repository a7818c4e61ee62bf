package load

import (
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
)

// Weights chooses kinds of operations at random.
type Weights struct {
	kinds []Kind
	upTo  []int // for each kind, the sum of the weights up to and including its own
}

// NewWeights returns the weights that a mix gives to the kinds. One of them must be above 0.
func NewWeights(mix map[Kind]int, kinds ...Kind) Weights {
	var w Weights
	for _, kind := range kinds {
		if weight := mix[kind]; weight > 0 {
			w.kinds, w.upTo = append(w.kinds, kind), append(w.upTo, w.sum()+weight)
		}
	}
	return w
}

func (w Weights) sum() int {
	if len(w.upTo) == 0 {
		return 0
	}
	return w.upTo[len(w.upTo)-1]
}

// Draw returns a kind.
func (w Weights) Draw(r *rand.Rand) Kind {
	i, _ := slices.BinarySearch(w.upTo, r.IntN(w.sum())+1)
	return w.kinds[i]
}

// Mixed returns the generator of a load without Options.Workload. It draws the operations of [Kinds] and [KeylessKinds] by Options.Mix.
//
// There are two types of keys. Registers (r…) are changed by Put, CAS and Delete. Append-only keys (a…) are changed only by Append, so that
// a check can count each token. After a number of steps the client replaces every key with a new one: r7.2 is the third register in slot 7.
//
// Without revisions, a read of no key does not say which delete it saw, and with many clients on a key a search for that takes too long.
// There, only one client deletes a register, and only once.
func Mixed(c Client) Generator {
	o := c.Options
	spread := max(1, int(float64(o.Keys)/(1+o.Skew*float64(o.Keys-1)))) // so many equal keys would each be as busy as the hottest
	g := &mixed{
		skew:    o.Skew,
		preload: o.preloadOf(c.Number),
		rand:    c.Rand,
		weights: NewWeights(o.Mix, slices.Concat(Kinds(), KeylessKinds())...),
		keys:    o.Keys,
		life:    max(1, o.OpsPerKey*spread/o.Clients),
		known:   map[string]version{},
		number:  c.Number,
		clients: o.Clients,
		crowded: o.Mix[Delete] > 0 && o.Clients > maxClientsPerKey*spread,
		deleted: map[string]bool{},
	}
	if writes := g.weights.sum() - o.Mix[Get]; writes > 0 {
		g.appendShare = float64(o.Mix[Append]) / float64(writes)
	}
	return g
}

// maxClientsPerKey is the most clients for each register at which all of them may delete it in a system without revisions.
const maxClientsPerKey = 8

type mixed struct {
	rand    *rand.Rand
	weights Weights
	keys    int // number of slots; each has one register and one append-only key at a time
	life    int // number of steps before the client replaces its keys

	skew        float64
	preload     int     // keys that are left to write
	appendShare float64 // fraction of reads that use append-only keys

	number, clients int
	crowded         bool            // the load has deletes, and more than maxClientsPerKey
	unrevised       bool            // a put has returned no revision
	deleted         map[string]bool // the registers in use that this client has deleted

	steps     int
	firstSlot int
	register  string             // the register used last; compare-and-set reuses it, because the client probably knows its revision
	known     map[string]version // by key in use: what the client saw last
	client    string             // its name in the last turn
	values    int                // number of values made under that name
}

// version is the state of a key, as a response has shown it. Its zero value is a key that does not exist.
type version struct {
	revision uint64
	value    string // "" if it is not known
}

// Next implements Generator. With ReadsOnly, an operation on a key becomes a Get. This does not change the kinds and keys after it.
func (g *mixed) Next(t Turn) Operation {
	if g.preload > 0 && !t.ReadsOnly {
		return g.coldWrite(t)
	}
	op := Operation{Kind: g.weights.Draw(g.rand)}
	switch op.Kind {
	case Echo, Add:
		op.Input = strconv.Itoa(t.ID)
		return op
	case Generate, Read:
		return op
	}
	if op.Key = g.key(op.Kind); t.ReadsOnly {
		op.Kind = Get
	}
	if g.crowded && g.unrevised && (op.Kind == Put || op.Kind == Delete) {
		op.Kind = g.putOrDelete(op.Key)
	}
	switch op.Kind {
	case Put:
		op.Input = g.value(t.Client)
	case Append:
		op.Input = g.value(t.Client) + ";"
	case CAS:
		op.Input, op.Expect = g.value(t.Client), g.known[op.Key].revision
		if op.Expect == 0 {
			op.ExpectValue = g.known[op.Key].value
		}
	}
	return op
}

// coldWrite returns the only write of a key of Options.Preload.
func (g *mixed) coldWrite(t Turn) Operation {
	g.preload--
	op := Operation{Kind: Put, Key: fmt.Sprintf("p%d.%d", g.number, g.preload), Input: g.value(t.Client)}
	if !slices.Contains(g.weights.kinds, Put) {
		op.Kind, op.Input = Append, op.Input+";"
	}
	return op
}

// putOrDelete returns Delete once for each register, to the client that its name chooses.
func (g *mixed) putOrDelete(key string) Kind {
	if g.deleted[key] || int(crc32.ChecksumIEEE([]byte(key))>>1)%g.clients != g.number-1 {
		return Put
	}
	g.deleted[key] = true
	return Delete
}

func (g *mixed) key(kind Kind) string {
	slot, coin := g.rand.IntN(g.keys), g.rand.Float64()
	if g.skew > 0 && g.rand.Float64() < g.skew {
		slot = 0
	}
	if g.steps%g.life == 0 {
		maps.DeleteFunc(g.known, func(key string, _ version) bool { return key != g.register })
		clear(g.deleted)
	}
	name := strconv.Itoa(g.firstSlot+slot) + "." + strconv.Itoa(g.steps/g.life)
	g.steps++
	if kind == Append || kind == Get && coin < g.appendShare {
		return "a" + name
	}
	if kind != CAS || g.register == "" {
		g.register = "r" + name
	}
	return g.register
}

// moveTo gives the client other slots after each renewal of the keys.
func (g *mixed) moveTo(renewals int) {
	if first := renewals * g.keys; first != g.firstSlot {
		g.firstSlot, g.register = first, ""
	}
}

// value returns a value that no other operation has.
func (g *mixed) value(client string) string {
	if client != g.client {
		g.client, g.values = client, 0
	}
	g.values++
	return client + "." + strconv.Itoa(g.values)
}

// Learn implements Learner. It notes the version of the register that an operation has shown.
func (g *mixed) Learn(op Operation) {
	if op.Outcome != OK || op.Key != g.register {
		return
	}
	if op.Kind == Put {
		g.unrevised = op.Revision == 0
	}
	v := version{revision: op.Revision}
	switch {
	case op.Kind == Get:
		v.value = op.Output
	case op.Kind == Put, op.Kind == CAS && op.Swapped:
		v.value = op.Input
	case op.Kind == Delete:
		v = version{}
	}
	g.known[op.Key] = v
}

// clientRand returns a random source that depends on the seed, the client and the purpose.
func clientRand(seed uint64, client int, purpose string) *rand.Rand {
	h := fnv.New64a()
	fmt.Fprintf(h, "%d/%d/%s", seed, client, purpose)
	return rand.New(rand.NewPCG(seed, h.Sum64()))
}
