package kv

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

func sameRecord(a, b record) bool { return a.revision == b.revision && bytes.Equal(a.value, b.value) }

// checkKeys compares a table with a map. It iterates over the table twice: from the start, and from the key from.
func checkKeys(t *testing.T, table *keyTable, model map[string]record, from string) {
	t.Helper()
	for _, from := range []string{"", from} {
		var got []string
		table.ascend(from, func(key []byte, r record) bool {
			got = append(got, string(key))
			return sameRecord(r, model[string(key)])
		})
		want := slices.DeleteFunc(slices.Sorted(maps.Keys(model)), func(key string) bool { return key < from })
		if !slices.Equal(got, want) {
			t.Fatalf("from %.8q: visited %.8q, want %.8q", from, got, want)
		}
	}
	var size int64
	for key, want := range model {
		size += int64(len(key) + len(want.value))
		if got, ok := table.get(key); !ok || !sameRecord(got, want) {
			t.Fatalf("key %.8q has the record %v, want %v", key, got, want)
		}
	}
	if table.count != len(model) || table.bytes != size {
		t.Fatalf("%d keys with %d bytes, want %d with %d", table.count, table.bytes, len(model), size)
	}
}

// The table behaves like a map. Frozen copies, and records that were read, do not change afterwards.
func TestKeyTable(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	sizes := []int{0, 1, 20, 20, 20, 128, maxInlineBytes, maxInlineBytes + 1, 2 * maxPageBytes}
	var table keyTable
	model := map[string]record{}
	for round := range 12 {
		frozen, frozenModel := table.freeze(), maps.Clone(model)
		for range 500 {
			key := fmt.Sprint(random.IntN(400))
			if strings.HasSuffix(key, "77") {
				key += strings.Repeat("k", maxPageBytes)
			}
			got, found := table.get(key)
			want, present := model[key]
			if random.IntN(3) < round%4 { // every fourth round only deletes
				table.delete(key)
				delete(model, key)
			} else {
				n := random.Uint64()
				model[key] = record{bytes.Repeat([]byte{byte(n)}, sizes[random.IntN(len(sizes))]), protocol.Index(n)}
				table.set(key, model[key])
			}
			if found != present || !sameRecord(got, want) {
				t.Fatalf("round %d: key %.8q had the record %v, want %v", round, key, got, want)
			}
		}
		checkKeys(t, &table, model, fmt.Sprint(random.IntN(400)))
		checkKeys(t, frozen, frozenModel, "2")
	}
	for key := range model {
		table.delete(key)
	}
	if table.pages.Len() > 0 || table.large.Len() > 0 {
		t.Errorf("the empty table keeps %d pages and %d values", table.pages.Len(), table.large.Len())
	}
}

func TestKeyTable_PacksPages(t *testing.T) {
	var table keyTable
	for _, n := range rand.New(rand.NewPCG(1, 2)).Perm(2000) {
		table.set(fmt.Sprint("key-", n), record{value: make([]byte, 128)})
	}
	var allocated int64
	for _, p := range table.pages.Values() {
		allocated += int64(cap(p.data))
		if len(p.data) > maxPageBytes || len(p.data) < maxPageBytes/3 {
			t.Fatalf("a page has %d bytes", len(p.data))
		}
	}
	if allocated > table.bytes*6/5 {
		t.Errorf("the pages take %d bytes for %d bytes of keys and values", allocated, table.bytes)
	}
}
