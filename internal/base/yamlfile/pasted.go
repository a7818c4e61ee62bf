package yamlfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"
)

// pasted returns the characters in text that editors and web pages bring into a file and that YAML does not read as they look: at most one
// for each line. They are harmless inside a value, so they count as mistakes only where they explain another one.
func pasted(text []byte) []Problem {
	var found []Problem
	for i, line := range strings.Split(strings.TrimPrefix(string(text), "\ufeff"), "\n") {
		if column, remedy := pastedIn(line); remedy != "" {
			found = append(found, Problem{i + 1, column, remedy})
		}
	}
	return found
}

func pastedIn(line string) (column int, remedy string) {
	content := strings.TrimLeft(line, " \t")
	indentation := line[:len(line)-len(content)]
	switch {
	case strings.HasPrefix(content, "#"):
		return 0, ""
	case strings.HasPrefix(content, "```"), strings.HasPrefix(content, "~~~"):
		return len(indentation) + 1, fmt.Sprintf("%s is a Markdown fence, not YAML: remove this line", content[:3])
	case strings.Contains(indentation, "\t") && strings.TrimSpace(content) != "":
		return strings.Index(indentation, "\t") + 1, "a tab indents this line: YAML allows only spaces there, so replace the tab with spaces"
	}
	for i, r := range line {
		if remedy := lookalike(r); remedy != "" {
			return utf8.RuneCountInString(line[:i]) + 1, remedy
		}
	}
	return 0, ""
}

// lookalike says what to type instead of a character that looks like one with a meaning in YAML. It returns "" for other characters.
func lookalike(r rune) string {
	switch {
	case r == '\u00a0':
		return "a non-breaking space (U+00A0) stands here: replace it with an ordinary space"
	case r > unicode.MaxASCII && unicode.Is(unicode.Zs, r):
		return fmt.Sprintf("a special space (%U) stands here: replace it with an ordinary space", r)
	case unicode.Is(unicode.Cf, r):
		return fmt.Sprintf("an invisible character (%U) stands here: remove it", r)
	case strings.ContainsRune("“”„‘’", r):
		return fmt.Sprintf("a typographic quote (%c) stands here: replace it with a straight one", r)
	}
	return ""
}

// explainSyntax returns the pasted characters that keep text from being YAML, or else the problems as they are.
func explainSyntax(text []byte, problems []Problem) []Problem {
	suspects := pasted(text)
	if len(suspects) > 0 && yaml.Load(retyped(text), new(yaml.Node)) == nil {
		return suspects
	}
	return explain(suspects, problems)
}

// Pasted returns the pasted characters that break the syntax of a text or change its structure, for a file that another parser reads.
func Pasted(text []byte) []Problem {
	suspects := pasted(text)
	if len(suspects) == 0 {
		return nil
	}
	lines := map[int]bool{}
	var root yaml.Node
	if err := yaml.Load(text, &root); err != nil {
		for _, p := range explainSyntax(text, loadProblems(err, nil)) {
			lines[p.Line] = true
		}
	}
	markMisread(&root, lines)
	return slices.DeleteFunc(suspects, func(p Problem) bool { return !lines[p.Line] })
}

// misread matches a word that has a special character at an edge, or in place of the space after a key or a dash.
var misread = regexp.MustCompile("^(```|~~~|[“„‘])|" + `(^|^-|^[\w.-]+:)[^\PZ ]|^\p{Cf}|[\pZ\p{Cf}]$`)

// markMisread notes the lines of such words, unless they have quotes.
func markMisread(n *yaml.Node, lines map[int]bool) {
	if n.Kind == yaml.ScalarNode && n.Style == 0 && misread.MatchString(n.Value) {
		lines[n.Line] = true
	}
	for _, inner := range n.Content {
		markMisread(inner, lines)
	}
}

// explain replaces the problems of each line that has a suspect with that suspect.
func explain(suspects, problems []Problem) []Problem {
	for i, p := range problems {
		if s := slices.IndexFunc(suspects, func(s Problem) bool { return s.Line == p.Line }); s >= 0 {
			problems[i] = suspects[s]
		}
	}
	return slices.Compact(problems)
}

// retyped returns text as if it had been typed without pasted characters.
func retyped(text []byte) []byte {
	lines := strings.Split(string(text), "\n")
	for i, line := range lines {
		if fence := strings.TrimLeft(line, "\ufeff \t"); strings.HasPrefix(fence, "```") || strings.HasPrefix(fence, "~~~") {
			line = ""
		}
		lines[i] = strings.Map(func(r rune) rune {
			if unicode.Is(unicode.Zs, r) {
				return ' '
			}
			return r
		}, strings.ReplaceAll(line, "\t", "  "))
	}
	return []byte(strings.Join(lines, "\n"))
}

// checkEdges reports a word without quotes that begins or ends with a special space. It looks like the word alone, and would reach a
// command line unnoticed.
func (f *file) checkEdges(n *yaml.Node) {
	if n.Kind != yaml.ScalarNode || n.Style != 0 || n.Value == "" {
		return
	}
	first, _ := utf8.DecodeRuneInString(n.Value)
	last, _ := utf8.DecodeLastRuneInString(n.Value)
	for _, r := range []rune{first, last} {
		if r > unicode.MaxASCII && unicode.Is(unicode.Zs, r) {
			f.shape = append(f.shape, problem(n, "%s", lookalike(r)))
			return
		}
	}
}
