package load

import (
	"context"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// KeyReads returns final reads that get every key of the history once at each node.
func KeyReads() FinalReader { return &keyReads{} }

type keyReads struct{ keys KeySet }

func (k *keyReads) Observe(op Operation) {
	if op.Key != "" {
		k.keys.Add(op.Key)
	}
}

func (k *keyReads) Read(ctx context.Context, r *Readers) error {
	nodes := r.Nodes()
	return r.All(ctx, func(yield func(string, Operation) bool) {
		for key := range k.keys.All() {
			for _, node := range nodes {
				if !yield(node.ID, Operation{Kind: Get, Key: key}) {
					return
				}
			}
		}
	})
}

// KeySet is a set of keys. Keys that count up after a dot, such as r7.0, r7.1 and r7.2, take one bit each. The zero value is empty.
type KeySet struct {
	counted map[string]numbers // by the part up to and including the dot
	others  map[string]bool
}

// maxKeyGap is how far beyond the highest number so far a key may count and still be stored as a bit.
const maxKeyGap = 1024

// Add adds a key.
func (s *KeySet) Add(key string) {
	if s.counted == nil {
		s.counted, s.others = map[string]numbers{}, map[string]bool{}
	}
	cut := strings.LastIndexByte(key, '.') + 1
	stem, set := key[:cut], s.counted[key[:cut]]
	n, err := strconv.Atoi(key[cut:])
	if err != nil || n < 0 || n > 64*len(set)+maxKeyGap || strconv.Itoa(n) != key[cut:] || s.others[key] {
		s.others[key] = true
		return
	}
	set.add(n)
	s.counted[stem] = set
}

// All returns each key once, in an order that depends only on what was added.
func (s *KeySet) All() iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, stem := range slices.Sorted(maps.Keys(s.counted)) {
			for n := range s.counted[stem].all() {
				if !yield(stem + strconv.Itoa(n)) {
					return
				}
			}
		}
		slices.Values(slices.Sorted(maps.Keys(s.others)))(yield)
	}
}
