package observe

import (
	"reflect"
	"slices"
	"testing"
)

const plainLine = `{"seq":60749,"inc":"5003","mono":6816827646929,"node":"n1","term":1,"event":"commit","role":"leader",` +
	`"first":10,"last":11,"durable":true,"entries":[[1,3852082057],[1,0]]}`

// Every line that the fast decoder accepts must mean the same to encoding/json.
func TestDecodePlainEvent_AgreesWithJSON(t *testing.T) {
	if _, ok := decodePlainEvent([]byte(plainLine)); !ok {
		t.Fatal("a usual line is not accepted")
	}
	agree := func(line []byte) {
		got, ok := decodePlainEvent(line)
		if !ok {
			return
		}
		var want Event
		if err := want.UnmarshalJSON(line); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %+v, want %+v (%v)", line, got, want, err)
		}
	}
	for i := range len(plainLine) + 1 {
		before, after := []byte(plainLine[:i]), []byte(plainLine[i:])
		rest := after[min(1, len(after)):]
		agree(before)
		agree(slices.Concat(before, rest))
		agree(slices.Concat(before, []byte("9999999"), after))
		for c := range 256 {
			agree(slices.Concat(before, []byte{byte(c)}, after))
			agree(slices.Concat(before, []byte{byte(c)}, rest))
		}
	}
}

func BenchmarkDecodeEvent(b *testing.B) {
	for name, line := range map[string][]byte{"plain": []byte(plainLine), "other": []byte(" " + plainLine)} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := decodeEvent(line); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
