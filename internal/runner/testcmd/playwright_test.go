package testcmd

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/cluster/host"
)

const playwrightConfig = `module.exports = {
  reporter: [["html", { open: "always" }], ...(process.env.OWN ? [["junit", { outputFile: process.env.WHITEWATER_WORK + "/own.xml" }]] : [])],
  retries: 1, workers: 1,
  projects: [{ name: "login", testMatch: /login/ }, ...["wide", "narrow"].map((name) => ({ name, dependencies: ["login"] }))],
};`

// playwrightTests need no browser. Each notes its title. With the file "broken", one fails at its first try.
const playwrightTests = `const fs = require("node:fs");
const { test, expect } = require("@playwright/test");
const note = ({}, info) => {
  fs.appendFileSync("ran", info.title + ",");
  fs.writeFileSync(info.outputPath("download"), "");
  expect(fs.existsSync("broken") && info.title === "pays <twice>" && info.retry === 0 ? 2 : 1).toBe(1);
};
if (__filename.endsWith("login.js")) {
  test("logs in", note);
} else {
  test("pays", note);
  test("pays <twice>", note);
  test("nobody pays", note);
  test.describe("a guest", { tag: "@slow" }, () => test("pays", { tag: "@smoke" }, note));
  test.skip("is not written", note);
}`

// playwrightBed has a project with the real Playwright, whose suite has passed.
func playwrightBed(t *testing.T, suite string) (*bed, host.Folder) {
	program, err := exec.LookPath("playwright")
	program, _ = filepath.EvalSymlinks(program)
	modules, _, isOfNode := strings.Cut(program, "/node_modules/")
	if err != nil || !isOfNode || testing.Short() {
		t.Skip("slow, and needs the program playwright of @playwright/test")
	}
	b := suiteBed(t, suite)
	b.o.Recovery = time.Minute
	dir := host.Folder(b.o.SuiteDir)
	for _, err := range []error{
		os.Symlink(modules+"/node_modules", dir.Path("node_modules")), dir.Write("playwright.config.js", playwrightConfig),
		dir.Write("shop.spec.js", playwrightTests), dir.Write("login.js", playwrightTests), dir.Write("test-results/of-another-copy", ""),
		b.TrySuite(t.Context(), time.Minute, false),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	return b, dir
}

// wantRun runs a test alone, and compares the titles of those that have run.
func wantRun(t *testing.T, b *bed, dir host.Folder, test, want string) {
	t.Helper()
	_ = dir.Remove("ran")
	x := b.RunTest(t.Context(), test)
	if ran, _ := dir.Read("ran"); string(ran) != want || !b.HasPassedAlone(test) {
		t.Errorf("for %q, these have run: %s %+v", test, ran, x)
	}
}

func wantFailure(t *testing.T, b *bed, dir host.Folder) {
	t.Helper()
	if err := dir.Write("broken", ""); err != nil {
		t.Fatal(err)
	}
	const want = "shop.spec.js › pays <twice> failed: expect(received).toBe(expected) // Object.is equality Expected: 1 Received: 2"
	if got := b.RunTest(t.Context(), "pays <twice>").Seen.Failures; len(got) != 2 || got[0].String() != want {
		t.Errorf("the failures in two projects are %q", got)
	}
}

func TestPlaywright_NeedsOnlyItsUsualCommand(t *testing.T) {
	b, dir := playwrightBed(t, "playwright test")
	s := b.Selector(t.Context())
	if !s.MayWork() || !slices.Equal(s.Tests, []string{"logs in", "pays", "pays <twice>", "nobody pays", "a guest › pays"}) {
		t.Fatalf("%+v", s)
	}
	wantRun(t, b, dir, "nobody pays", "logs in,nobody pays,nobody pays,")
	wantRun(t, b, dir, "pays", "logs in,pays,pays,")
	wantRun(t, b, dir, "logs in", "logs in,pays,pays,")
	wantFailure(t, b, dir)
	if results, _ := dir.List("test-results"); !dir.Has("test-results/of-another-copy") || len(results) > 2 || dir.Has("playwright-report") {
		t.Errorf("it has used the shared folder: %v", results)
	}
}

func TestPlaywright_KeepsTheReportAndTheFilterOfTheUser(t *testing.T) {
	b, dir := playwrightBed(t, "OWN=1 playwright test")
	b.o.OneTest = `OWN=1 playwright test -g "$WHITEWATER_TEST_PATTERN"`
	b.Selector(t.Context())
	if tests := b.SuiteSize().Tests; tests != 9 {
		t.Errorf("it counts %d tests", tests)
	}
	wantRun(t, b, dir, "a guest › pays", "logs in,pays,pays,")
	wantFailure(t, b, dir)
}
