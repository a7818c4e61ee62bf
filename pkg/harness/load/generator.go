package load

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
)

// step is the next operation of a client.
type step struct {
	id   int // becomes Operation.ID
	kind Kind
	key  string // "": the kind has no key
}

// generator chooses the steps of one client at random. The same options and client number give the same steps, whatever other
// clients do.
//
// There are two types of keys. Registers (r…) are changed by Put, CAS and Delete. Append-only keys (a…) are changed only by Append, so that
// a check can count each token. After a number of steps the client replaces every key with a new one: r7.2 is the third register in slot 7.
type generator struct {
	rand  *rand.Rand
	kinds []Kind
	upTo  []int // for each kind, the sum of the weights up to and including its own
	keys  int   // number of slots; each has one register and one append-only key at a time
	life  int   // number of steps before the client replaces its keys

	appendShare float64 // fraction of reads that use append-only keys

	steps    int
	register string // the register used last; compare-and-set reuses it, because the client probably knows its revision
}

func newGenerator(o Options, client int) *generator {
	g := &generator{
		rand: clientRand(o.Seed, client, "steps"),
		keys: o.Keys,
		life: max(1, o.OpsPerKey*o.Keys/o.Clients),
	}
	sum := 0
	for _, kind := range slices.Concat(Kinds(), KeylessKinds()) {
		if weight := o.Mix[kind]; weight > 0 {
			sum += weight
			g.kinds = append(g.kinds, kind)
			g.upTo = append(g.upTo, sum)
		}
	}
	if writes := sum - o.Mix[Get]; writes > 0 {
		g.appendShare = float64(o.Mix[Append]) / float64(writes)
	}
	return g
}

// next returns the next step. With readsOnly, an operation on a key becomes a Get. This does not change the steps after it.
func (g *generator) next(readsOnly bool) step {
	kind := g.kind()
	if slices.Contains(KeylessKinds(), kind) {
		return step{kind: kind}
	}
	slot, coin := g.rand.IntN(g.keys), g.rand.Float64()
	generation := g.steps / g.life
	g.steps++
	if kind == Append || kind == Get && coin < g.appendShare {
		return step{kind: readOr(kind, readsOnly), key: fmt.Sprintf("a%d.%d", slot, generation)}
	}
	key := fmt.Sprintf("r%d.%d", slot, generation)
	if kind == CAS && g.register != "" {
		key = g.register
	}
	g.register = key
	return step{kind: readOr(kind, readsOnly), key: key}
}

func readOr(kind Kind, readsOnly bool) Kind {
	if readsOnly {
		return Get
	}
	return kind
}

func (g *generator) kind() Kind {
	draw := g.rand.IntN(g.upTo[len(g.upTo)-1])
	for i, upTo := range g.upTo {
		if draw < upTo {
			return g.kinds[i]
		}
	}
	panic("load: the draw is higher than the sum of the weights")
}

// clientRand returns a random source that depends on the seed, the client and the purpose.
func clientRand(seed uint64, client int, purpose string) *rand.Rand {
	h := fnv.New64a()
	fmt.Fprintf(h, "%d/%d/%s", seed, client, purpose)
	return rand.New(rand.NewPCG(seed, h.Sum64()))
}
