package scripts

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

const (
	soundProgram      = "package main\nfunc main() {}\n"
	vulnerableProgram = "package main\nimport \"unicode/utf8\"\nfunc main() { println(utf8.RuneLen(0)) }\n"
)

// withDatabase returns a project with two sound modules, and a database with one made-up vulnerability.
func withDatabase(t *testing.T) *project {
	t.Helper()
	p := newProject(t)
	for folder, program := range map[string]string{".": soundProgram, "inner": soundProgram, "found/old": vulnerableProgram} {
		p.write(folder+"/go.mod", "module whitewater\ngo 1.26\n")
		p.write(folder+"/main.go", program)
	}
	p.write("db/index/modules.json", `[{"path": "stdlib", "vulns": [{"id": "GO-0000-0001"}]}]`)
	p.write("db/ID/GO-0000-0001.json", `{"id": "GO-0000-0001", "database_specific": {}, "affected": [{
		"package": {"name": "stdlib", "ecosystem": "Go"},
		"ranges": [{"type": "SEMVER", "events": [{"introduced": "0"}]}],
		"ecosystem_specific": {"imports": [{"path": "unicode/utf8", "symbols": ["RuneLen"]}]}}]}`)
	p.want("git add .", 0)
	p.env = append(p.env, "VULNDB=file://"+p.dir+"/db")
	return p
}

func TestVulncheck_WithADatabase(t *testing.T) {
	p := withDatabase(t)
	output := p.want("STRICT=1 scripts/steps vulncheck", 0, "no module calls")
	if strings.Contains(output, "NOT") {
		t.Errorf("a complete check prints:\n%s", output)
	}

	p.write("inner/main.go", vulnerableProgram)
	p.want("scripts/vulncheck", 3, "GO-0000-0001", "inner/go.mod")
	p.want("scripts/steps vulncheck", 1, "make vulncheck FAILED")

	p.write("main.go", "package main\nfunc main() { undefined() }\n")
	p.want("scripts/vulncheck", 1, "NOT checked")
}

func TestVulncheck_WithoutADatabase(t *testing.T) {
	p := withDatabase(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodHead { // govulncheck first asks whether this is a database
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer server.Close()
	p.want("VULNDB="+server.URL+" scripts/vulncheck", 77, "503", "NOT checked")

	const notice = "NOT CHECKED: known vulnerabilities\n"
	p.want("rm -r db", 0)
	p.write("GNUmakefile", "include Makefile\nnested:\n\t@scripts/steps vulncheck help\n")
	for _, line := range []string{"make --no-print-directory vulncheck", "scripts/steps vulncheck help", "scripts/steps nested help"} {
		if output := p.want(line, 0); !strings.HasSuffix(output, notice) {
			t.Errorf("%s does not end with %q:\n%s", line, notice, output)
		}
	}
	p.want("make nested STRICT=1", 2, notice+"make vulncheck FAILED")
}
