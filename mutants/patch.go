package mutants

import (
	"fmt"
	"io/fs"
	"strings"
)

// Mutant is one bug, as its file describes it.
type Mutant struct {
	Name  string
	What  string // what goes wrong, in one sentence: the first paragraph of the file
	Seen  string // where the bug is known from: names of projects with issue numbers, or a section of the Raft paper
	Test  string // folder and function of a test that catches the bug without the simulator; empty: none
	Apart bool   // only Test can catch it, so that the simulator need not try
	Edits []Edit
}

// Edit replaces text in a file that contains it exactly once.
type Edit struct {
	Path     string // of the file that describes the edit; slash-separated, from the root of the module, like File
	Line     int    // where the edit begins in Path
	File     string
	Old, New string
	newLine  int // where New begins in Path
}

// All returns every bug, sorted by name.
func All() ([]Mutant, error) {
	var all []Mutant
	for _, name := range Names() {
		text, err := fs.ReadFile(texts, name+".txt")
		if err != nil {
			return nil, err
		}
		m, err := parse(name, string(text))
		if err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	return all, nil
}

// The lines above the changes that are not part of the description.
const (
	seenIn       = "Seen in: "
	alsoCaughtBy = "Also caught by: "
	onlyCaughtBy = "Only caught by: "
)

// parse reads the text of one bug.
func parse(name, text string) (Mutant, error) {
	m := Mutant{Name: name}
	head, diff, ok := strings.Cut(text, "\n--- ")
	if !ok {
		return m, fmt.Errorf("mutants/%s.txt changes no file: add a line --- FILE and the change", name)
	}
	what, rest, _ := strings.Cut(head, "\n\n")
	m.What = strings.ReplaceAll(what, "\n", " ")
	for line := range strings.Lines(rest) {
		line = strings.TrimSpace(line)
		if seen, ok := strings.CutPrefix(line, seenIn); ok {
			m.Seen = seen
		} else if test, ok := strings.CutPrefix(line, alsoCaughtBy); ok {
			m.Test = test
		} else if test, ok := strings.CutPrefix(line, onlyCaughtBy); ok {
			m.Test, m.Apart = test, true
		}
	}
	var err error
	m.Edits, err = parseEdits("mutants/"+name+".txt", strings.Count(head, "\n")+2, "--- "+diff)
	return m, err
}

// parseEdits reads the changes that begin in the given line of a file.
func parseEdits(path string, line int, diff string) ([]Edit, error) {
	var edits []Edit
	var file string
	var e *Edit // the one that is being read
	for text := range strings.Lines(diff) {
		text = strings.TrimSuffix(text, "\n")
		name, isFile := strings.CutPrefix(text, "--- ")
		switch {
		case isFile:
			file, e = name, nil
		case text == "":
			e = nil
		case !strings.Contains(" +-", text[:1]):
			return nil, fmt.Errorf("%s:%d: %q must begin with two spaces, \"- \" or \"+ \"", path, line, text)
		default:
			if e == nil {
				edits = append(edits, Edit{Path: path, Line: line, File: file})
				e = &edits[len(edits)-1]
			}
			e.add(text[0], strings.TrimPrefix(text[1:], " "), line)
		}
		line++
	}
	for i := range edits {
		edits[i].Old, edits[i].New = strings.TrimSuffix(edits[i].Old, "\n"), strings.TrimSuffix(edits[i].New, "\n")
	}
	return edits, nil
}

// add appends a line of the diff to Old (sign '-'), to New (sign '+'), or to both.
func (e *Edit) add(sign byte, text string, line int) {
	if sign != '+' {
		e.Old += text + "\n"
	}
	if sign != '-' {
		if e.newLine == 0 {
			e.newLine = line
		}
		e.New += text + "\n"
	}
}
