package doctest_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// project is the root folder. The tests name pages by their paths from there.
const project = "../.."

var (
	headingLine = regexp.MustCompile("\n#+ (.*)")
	notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)
)

// TestLinks: every link between pages leads to a file, and to a heading if it names one.
func TestLinks(t *testing.T) {
	link := regexp.MustCompile(`\]\(([^):\s#]*)(?:#([^)\s]*))?\)`)
	accounts, err := fs.Glob(os.DirFS(project), "found/*/README.md")
	if err != nil || len(accounts) == 0 {
		t.Fatalf("no accounts of bugs: %v", err)
	}
	for _, page := range slices.Concat(pages(t), accounts, []string{"README.md", "CONTRIBUTING.md", "CHANGELOG.md"}) {
		for _, match := range link.FindAllStringSubmatch(read(t, page), -1) {
			file, heading := match[1], match[2]
			target := page
			if file != "" {
				target = filepath.Join(filepath.Dir(page), file)
			}
			if _, err := os.Stat(filepath.Join(project, target)); err != nil {
				t.Errorf("%s links to %s: %v", page, match[0], err)
				continue
			}
			if heading != "" && !headings(read(t, target))[heading] {
				t.Errorf("%s links to %s: no such heading", page, match[0])
			}
		}
	}
}

// TestIndex: the README lists every page of the manual.
func TestIndex(t *testing.T) {
	_, index, _ := strings.Cut(read(t, "README.md"), "\n## The manual\n")
	for _, page := range pages(t) {
		if !strings.Contains(index, "("+page+")") {
			t.Errorf("the table in README.md does not list %s", page)
		}
	}
}

// TestNamedPages: every page that a program, script or other file of the project names exists, and so does the heading if it names one.
func TestNamedPages(t *testing.T) {
	named := regexp.MustCompile(`(?:^|[^\w/.])(?:\.\./)*(docs/[\w/-]+\.md)(?:#([\w-]+))?`) // not in the URL of another project
	// These folders hold what was built, recorded or fetched.
	skipped := []string{".git", ".up", "bin", "dist", "runs", "node_modules", "testdata"}
	count := 0
	err := fs.WalkDir(os.DirFS(project), ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains(skipped, entry.Name()):
			return filepath.SkipDir
		case !entry.Type().IsRegular():
			return nil
		}
		for line := range strings.Lines(read(t, file)) {
			if !strings.Contains(line, "docs/") {
				continue
			}
			for _, match := range named.FindAllStringSubmatch(line, -1) {
				count++
				if page, err := os.ReadFile(filepath.Join(project, match[1])); err != nil || match[2] != "" && !headings(string(page))[match[2]] {
					t.Errorf("%s names a page or heading that does not exist: %s", file, match[0])
				}
			}
		}
		return nil
	})
	if err != nil || count == 0 {
		t.Fatalf("found %d names of pages: %v", count, err)
	}
}

func pages(t *testing.T) []string {
	t.Helper()
	var found []string
	err := fs.WalkDir(os.DirFS(project), "docs", func(file string, _ fs.DirEntry, err error) error {
		if filepath.Ext(file) == ".md" {
			found = append(found, file)
		}
		return err
	})
	if err != nil || len(found) == 0 {
		t.Fatalf("no pages: %v", err)
	}
	return found
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(project, file))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// headings returns the anchors that GitHub makes of a page's headings.
func headings(page string) map[string]bool {
	anchors := map[string]bool{}
	for _, match := range headingLine.FindAllStringSubmatch("\n"+page, -1) {
		text := notInAnchor.ReplaceAllString(strings.ToLower(match[1]), "")
		anchors[strings.ReplaceAll(text, " ", "-")] = true
	}
	return anchors
}
