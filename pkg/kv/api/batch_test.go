package api

import (
	"bytes"
	"errors"
	"reflect"
	"testing"

	"pgregory.net/rapid"
)

func TestWrites_RoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var block []byte
		sent := rapid.SliceOfN(rapid.Make[Args](), 1, 5).Draw(t, "writes")
		for i := range sent {
			before := len(block)
			if block = AppendWrite(block, WriteMethod(1+i%4), &sent[i]); len(block)-before > len(sent[i].Key)+len(sent[i].Value)+WriteOverhead {
				t.Fatalf("write %d takes %d bytes", i, len(block)-before)
			}
		}
		got, err := ParseWrites(block, len(sent))
		if err != nil || len(got) != len(sent) {
			t.Fatalf("%d writes, %v", len(got), err)
		}
		for i, w := range got {
			if s := sent[i]; w.Method != WriteMethod(1+i%4) || !bytes.Equal(w.Key, s.Key) || !bytes.Equal(w.Value, s.Value) ||
				w.Revision != s.Revision || w.Session != s.Session || w.Sequence != s.Sequence {
				t.Fatalf("write %d is %+v", i, w)
			}
		}
		_, tooMany := ParseWrites(block, len(sent)-1)
		_, cut := ParseWrites(block[:len(block)-1], len(sent))
		if !errors.Is(tooMany, ErrBadBatch) || !errors.Is(cut, ErrBadBatch) {
			t.Fatalf("one write too many: %v; one byte less: %v", tooMany, cut)
		}
	})
}

func TestReplies_RoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var block []byte
		sent := rapid.SliceOfN(rapid.Make[Reply](), 1, 5).Draw(t, "replies")
		for i := range sent {
			sent[i].Value, sent[i].Session = nil, 0 // no write has them
			block = AppendReply(block, &sent[i])
		}
		if got, err := ParseReplies(block, len(sent)); err != nil || !reflect.DeepEqual(got, sent) {
			t.Fatalf("%+v, %v", got, err)
		}
		for _, count := range []int{len(sent) - 1, len(sent) + 1} {
			if _, err := ParseReplies(block, count); !errors.Is(err, ErrBadBatch) {
				t.Fatalf("%d replies were read as %d: %v", len(sent), count, err)
			}
		}
	})
}

func FuzzParseWrites(f *testing.F) {
	f.Add(AppendWrite(nil, Put, &Args{Key: []byte("k"), Value: []byte("v")}))
	f.Add([]byte{5, 0, 0, 0, 0, 0})
	f.Add([]byte{1, 0, 0, 0, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1})
	f.Fuzz(func(t *testing.T, block []byte) {
		writes, _ := ParseWrites(block, 8)
		for _, w := range writes {
			if w.Method < Put || w.Method > Delete || len(w.Key)+len(w.Value) > len(block) || len(writes) > 8 {
				t.Fatalf("%+v among %d writes", w, len(writes))
			}
		}
	})
}
