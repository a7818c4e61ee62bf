package mutants

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// wiring gives raftnode the flag --mutant, and sets planted.
const wiring = "overlay/flag.txt"

// Apply plants all bugs into a source tree, given by the root of the module, and returns the new text of each file that changes. Its
// error names every change whose text does not occur exactly once, and changes that overlap.
func Apply(tree fs.FS) (map[string]string, error) {
	text, err := texts.ReadFile(wiring)
	if err != nil {
		return nil, err
	}
	edits, err := parseEdits("mutants/"+wiring, 1, string(text))
	if err != nil {
		return nil, err
	}
	all, err := All()
	if err != nil {
		return nil, err
	}
	for _, m := range all {
		edits = append(edits, m.Edits...)
	}
	return apply(tree, edits)
}

func apply(tree fs.FS, edits []Edit) (map[string]string, error) {
	byFile := map[string][]Edit{}
	for _, e := range edits {
		byFile[e.File] = append(byFile[e.File], e)
	}
	changed := map[string]string{}
	var problems []error
	for _, file := range slices.Sorted(maps.Keys(byFile)) {
		edits := byFile[file]
		source, err := fs.ReadFile(tree, file)
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // a missing file contains no text, which check reports
			return nil, err
		}
		if err := check(string(source), edits); err != nil {
			problems = append(problems, err)
			continue
		}
		changed[file] = rewrite(string(source), edits)
	}
	return changed, errors.Join(problems...)
}

// check sorts the edits of a file by where they apply, and reports those that do not fit.
func check(source string, edits []Edit) error {
	var problems []error
	for _, e := range edits {
		text := strings.ReplaceAll(e.Old, "\n", "\n\t")
		switch n := strings.Count(source, e.Old); n {
		case 1:
		case 0:
			problems = append(problems, fmt.Errorf("%s:%d: %s no longer contains this text. Copy the new text from there, or run go test ./mutants -update if it moved to another file:\n\t%s",
				e.Path, e.Line, e.File, text))
		default:
			problems = append(problems, fmt.Errorf("%s:%d: %s contains this text %d times. Add more of the text around the right one:\n\t%s",
				e.Path, e.Line, e.File, n, text))
		}
	}
	if problems != nil {
		return errors.Join(problems...)
	}
	start := func(e Edit) int { return strings.Index(source, e.Old) }
	slices.SortFunc(edits, func(a, b Edit) int { return cmp.Compare(start(a), start(b)) })
	for i, e := range edits[1:] {
		if before := edits[i]; start(e) < start(before)+len(before.Old) {
			problems = append(problems, fmt.Errorf("%s:%d and %s:%d replace the same text in %s: choose another text for one of them",
				before.Path, before.Line, e.Path, e.Line, e.File))
		}
	}
	return errors.Join(problems...)
}

var packageClause = regexp.MustCompile(`(?m)^package \w+`)

// rewrite applies edits that check has sorted and accepted. It adds line directives for compile errors and stack traces. For added text,
// they point to the bug's text file. For all other text, they point to the original source.
func rewrite(source string, edits []Edit) string {
	var b strings.Builder
	if slices.ContainsFunc(edits, func(e Edit) bool { return strings.Contains(e.New, "mutants.") }) {
		clause := packageClause.FindString(source)
		source = strings.Replace(source, clause, clause+`; import "whitewater/mutants"`, 1)
	}
	end := 0
	for _, e := range edits {
		at := strings.Index(source, e.Old)
		b.WriteString(source[end:at])
		fmt.Fprintf(&b, "/*line %s%s:%d:3*/%s", strings.Repeat("../", strings.Count(e.File, "/")), e.Path, e.newLine, e.New)
		end = at + len(e.Old)
		newline := strings.LastIndex(source[:end], "\n")
		fmt.Fprintf(&b, "/*line %s:%d:%d*/", path.Base(e.File), 1+strings.Count(source[:end], "\n"), end-newline)
	}
	b.WriteString(source[end:])
	return b.String()
}
