package compose

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/base/secret"
	"whitewater/internal/system"
)

const withTests = `services:
  web: {image: a, expose: [80]}
  browser: {image: a, profiles: [test]}
  lint: {image: a, profiles: [test]}
  tests: {image: b, profiles: [test], entrypoint: [pytest], depends_on: [web, browser]}
`

func TestSuiteService(t *testing.T) {
	for extra, o := range map[string]Options{"x-whitewater: {tests: {suite_service: tests}}": {}, "": {SuiteService: "tests"}} {
		loaded, err := load(t, withTests+extra, o)
		if err != nil {
			t.Fatal(err)
		}
		text, err := loaded.Marshal()
		if err != nil {
			t.Fatal(err)
		}
		s, err := system.Unmarshal(text)
		if err != nil || s.Nodes != 2 || !slices.Equal(s.Roles.Names(), []string{"browser", "web"}) || len(s.Images()) != 3 {
			t.Fatalf("%v:\n%s", err, text)
		}
		for line, want := range map[string]string{"": "pytest", "echo ${name}": "/bin/sh -c echo ${name}"} {
			s.Tests.Suite = line
			n := system.SuiteNode(s, system.Cluster{Nodes: make([]system.Place, 2)}, system.Place{})
			if got := strings.Join(append([]string{n.Program}, n.Args...), " "); got != want {
				t.Errorf("the suite runs %q, want %q", got, want)
			}
		}
	}
}

func TestSuiteService_Mistakes(t *testing.T) {
	for more, want := range map[string]string{
		"": "there is no service e2e: choose from browser, lint, tests, web",
		"  e2e: {image: a}\n  report: {image: a, depends_on: [e2e]}": "report depends on the suite e2e",
		"  e2e: {image: a, network_mode: 'service:web'}":             "e2e uses the network stack of web",
	} {
		if _, err := load(t, withTests+more, Options{SuiteService: "e2e"}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestAdvice(t *testing.T) {
	s, err := load(t, withTests, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(s.LikelySuites, []string{"tests"}) {
		t.Errorf("likely suites: %q", s.LikelySuites)
	}
	if text := system.DescribeLack(s, system.Proxy); strings.Contains(text, "machines: false") {
		t.Errorf("a compose file cannot follow %q", text)
	}
}

func TestSecretsOfTests(t *testing.T) {
	t.Setenv("E2E_API_KEY", "from-the-shell")
	t.Setenv("GIT_AUTHOR_NAME", "somebody")
	s, err := load(t, withTests, Options{}, ".env", "\uFEFFE2E_TOKEN=madeup7Yh3\r\nMODE=quick\r\n")
	if err != nil {
		t.Fatal(err)
	}
	if err := AddSecretsOfTests(s, nil); err != nil {
		t.Fatal(err)
	}
	if got := secret.New(s.Secrets).Hide("from-the-shell madeup7Yh3 somebody quick"); got != "XXXXXXXXXXXXXX XXXXXXXXXX somebody quick" {
		t.Error(got)
	}
}

func TestSecretsOfTests_PartOfASecretOfAService(t *testing.T) {
	const file = "services: {web: {image: a, environment: {TOKENS: $TOKENS}}}"
	s, err := load(t, file, Options{}, ".env", "TOKENS=madeup7Yh3,madeup8Zi4\nE2E_TOKEN=madeup7Yh3\n")
	if err != nil {
		t.Fatal(err)
	}
	if err := AddSecretsOfTests(s, nil); err != nil {
		t.Fatal(err)
	}
	if got := secret.New(s.Secrets).Hide("madeup7Yh3"); got != "XXXXXXXXXX" {
		t.Error(got)
	}
}

func TestSecretsOfTests_WarnsOfOneInTheLine(t *testing.T) {
	t.Setenv("E2E_TOKEN", "madeup7Yh3")
	for line, want := range map[string]int{"e2e madeup7Yh3": 1, "e2e $E2E_TOKEN": 0} {
		s := &system.System{Tests: system.Tests{Suite: line}}
		if err := AddSecretsOfTests(s, nil); err != nil || len(s.Warnings) != want {
			t.Errorf("%s: %q (%v)", line, s.Warnings, err)
		}
	}
}

func TestPastedCharacters(t *testing.T) {
	for text, want := range map[string]string{
		"services:\n\tweb: {image: a}\n":                        "c.yaml:2:1: a tab",
		"services:\n  web:\n\u00a0\u00a0\u00a0\u00a0image: a\n": "c.yaml:3:1: a non-breaking space",
		"services:\n  web:\n    image:\u00a0a\n":                "c.yaml:3:11: a non-breaking space",
		"```yaml\nservices:\n  web: {image: a}\n```\n":          "c.yaml:1:1: ``` is a Markdown fence",
		"services:\n  web: {imag: a, command: 'a\u00a0b'}\n":    "unknown key",
	} {
		if _, err := load(t, text, Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}
