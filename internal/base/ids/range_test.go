package ids

import (
	"slices"
	"testing"
)

func TestWithRange(t *testing.T) {
	const text = "other:100000:65536\nme:200000:1000\r\n# me:1:1\nme:200500:1000\nme:many:1\nme:990:20\n1000:300000:50"
	want := []span{{0, 1000, 1}, {1, 200000, 1000}, {1001, 300000, 50}}
	if got := withRange(1000, text, "1000", "me"); !slices.Equal(got, want) || !hasMany(got) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := withRange(1001, text, "1001", "you"); hasMany(got) {
		t.Errorf("a user without a line has %v", got)
	}
}

func TestUnchanged(t *testing.T) {
	want := []span{{0, 0, 1}, {1, 1, 65536}}
	if got := unchanged("  0  1000  1\n  1 100000 65536\n"); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
