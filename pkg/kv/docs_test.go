package kv

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// example is the state whose snapshot is in docs/raftnode/formats.md.
func example(t *testing.T) *script {
	s := newScript(t)
	s.verdict(Command{Op: OpCreateSession, Limit: 10, TTL: 60, Time: 1000}, Done)
	s.verdict(in(put("x", "first"), 1, 7), Done)
	s.verdict(put("y", ""), Done)
	return s
}

// The page shows the bytes that Snapshot writes, and Restore accepts them.
func TestDocs_SnapshotExample(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "raftnode", "formats.md"))
	if err != nil {
		t.Fatal(err)
	}
	shown := hexBlock(t, string(page), "state")
	s := example(t)
	if data := snapshot(t, s.machine); !bytes.Equal(shown, data) {
		var lines strings.Builder
		for at := 0; at < len(data); at += 16 {
			fmt.Fprintf(&lines, "%03x  % x\n", at, data[at:min(at+16, len(data))])
		}
		t.Fatalf("the page must show:\n%s", lines.String())
	}
	other := NewMachine()
	restore(t, other, s.machine.Applied(), shown)
	if got, want := dump(other), dump(s.machine); got != want {
		t.Errorf("the page's bytes restore\n%s\nwant\n%s", got, want)
	}
}

// hexBlock parses the fenced block "hex NAME". Each line has an offset, up to 16 bytes, and a comment after "|".
func hexBlock(t *testing.T, page, name string) []byte {
	t.Helper()
	_, rest, found := strings.Cut(page, "```hex "+name+"\n")
	block, _, closed := strings.Cut(rest, "```")
	if !found || !closed {
		t.Fatalf("the page has no block hex %s", name)
	}
	var all []byte
	for line := range strings.Lines(block) {
		line, _, _ = strings.Cut(line, "|")
		offset, digits, _ := strings.Cut(strings.TrimSpace(line), "  ")
		if want := fmt.Sprintf("%03x", len(all)); offset != want {
			t.Errorf("hex %s: offset %s, want %s", name, offset, want)
		}
		b, err := hex.DecodeString(strings.ReplaceAll(digits, " ", ""))
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, b...)
	}
	return all
}
