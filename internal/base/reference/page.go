package reference

import (
	"fmt"
	"os"
	"strings"

	"whitewater/internal/base/plural"
)

const (
	blockBegins = "<!-- generated: "
	blockEnds   = "<!-- end -->\n"
)

// Page returns an error unless a page has exactly these blocks, by name. With update, it writes their contents instead of comparing them.
func Page(path string, blocks map[string]string, update bool) error {
	old, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	text := string(old)
	for name, block := range blocks {
		begins := blockBegins + name + " -->\n"
		before, rest, _ := strings.Cut(text, begins)
		_, after, found := strings.Cut(rest, blockEnds)
		if !found {
			return fmt.Errorf("%s has no place for %s: add these lines:\n%s%s", path, name, begins, blockEnds)
		}
		text = before + begins + block + blockEnds + after
	}
	if n := strings.Count(text, blockBegins); n != len(blocks) {
		return fmt.Errorf("%s has %s, but the code makes %d: remove the others, and close each block", path, plural.Count(n, "generated block"), len(blocks))
	}
	return File(path, text, update)
}

// File returns an error unless a file has this text. With update, it writes the file instead.
func File(path, text string, update bool) error {
	if update {
		return os.WriteFile(path, []byte(text), 0o644)
	}
	old, err := os.ReadFile(path)
	if err == nil && string(old) != text {
		return fmt.Errorf("%s is stale: run go generate ./test/reference", path)
	}
	return err
}

// Head returns the first two lines of a table.
func Head(columns ...string) string {
	return Row(columns...) + strings.Repeat("| --- ", len(columns)) + "|\n"
}

// Row returns one line of a table.
func Row(cells ...string) string {
	var row strings.Builder
	for _, cell := range cells {
		row.WriteString("| " + strings.ReplaceAll(strings.Join(strings.Fields(cell), " "), "|", `\|`) + " ")
	}
	return row.String() + "|\n"
}

// Code returns words as code, with commas between them.
func Code[T ~string](words ...T) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = "`" + string(word) + "`"
	}
	return strings.Join(quoted, ", ")
}

// Sentence gives a phrase a capital letter and a full stop.
func Sentence(phrase string) string {
	if phrase == "" {
		return ""
	}
	return strings.ToUpper(phrase[:1]) + strings.TrimSuffix(phrase[1:], ".") + "."
}
