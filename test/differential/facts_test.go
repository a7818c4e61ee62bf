package differential

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// facts are what services have seen, by name. If a fact was reported with several values, it has all of them, sorted.
type facts map[string]string

var (
	reported = regexp.MustCompile(`(?m)^saw (\S+) = (.*)$`)
	asked    = regexp.MustCompile(`\bsaw ([a-z0-9-]+)`)
)

func factsIn(output string) facts {
	values, all := map[string][]string{}, facts{}
	for _, m := range reported.FindAllStringSubmatch(output, -1) {
		values[m[1]] = append(values[m[1]], strings.TrimSpace(m[2]))
	}
	for name, seen := range values {
		slices.Sort(seen)
		all[name] = strings.Join(slices.Compact(seen), "; ")
	}
	return all
}

func projects(t *testing.T) (names []string) {
	files, _ := filepath.Glob("testdata/*/compose.yaml")
	for _, file := range files {
		names = append(names, filepath.Base(filepath.Dir(file)))
	}
	if len(names) == 0 {
		t.Fatal("testdata has no project")
	}
	return names
}

// factNames returns the facts that the services of a project must report.
func factNames(t *testing.T, project string) (names []string) {
	for _, m := range asked.FindAllStringSubmatch(read(t, filepath.Join("testdata", project, "compose.yaml")), -1) {
		if !slices.Contains(names, m[1]) {
			names = append(names, m[1])
		}
	}
	return names
}

// compare returns what is wrong with the named facts of the two sides.
func compare(names []string, docker, harness facts, listed []difference) (problems []string) {
	for _, name := range names {
		there, here, problem := docker[name], harness[name], ""
		switch i := slices.IndexFunc(listed, func(d difference) bool { return d.fact == name }); {
		case there == "":
			problem = "has no value under Docker: repair its command"
		case i < 0 && there != here:
			problem = "differs"
		case i >= 0 && there == here:
			problem = "no longer differs: remove it from the known differences"
		case i >= 0 && (there != listed[i].docker || here != listed[i].harness):
			problem = "differs in another way than is known"
		default:
			continue
		}
		problems = append(problems, fmt.Sprintf("%s %s\nDocker:  %s\nharness: %s", name, problem, there, here))
	}
	return problems
}

func TestCompare(t *testing.T) {
	listed := []difference{{fact: "known", docker: "1", harness: "2"}}
	for _, c := range []struct{ name, docker, harness, want string }{
		{"other", "1", "1", "[]"},
		{"other", "1", "2", "differs"},
		{"other", "", "", "has no value"},
		{"known", "1", "2", "[]"},
		{"known", "1", "1", "no longer differs"},
		{"known", "1", "", "in another way"},
	} {
		says := "saw " + c.name + " = "
		if got := fmt.Sprint(compare([]string{c.name}, factsIn(says+c.docker), factsIn(says+c.harness), listed)); !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	return string(text)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
