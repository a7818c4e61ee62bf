package zoo

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/runfolder"
)

var recordFlag = flag.Bool("zoo.record", false, "let TestRecordAttempts replace the stored runs in "+storedAttempts)

const storedAttempts = "../../internal/judge/testdata/attempts"

// recipe is what a row of the stored attempts says about its run.
type recipe struct {
	Name, Suite, Flags string
	Attempts           []struct{ Fault string }
}

func (r recipe) scenario() []byte {
	text := []byte("name: plan\nneeds: tests\ntimeline:\n")
	for _, a := range r.Attempts {
		text = fmt.Appendf(text, "  - {%s, attempt: true}\n", a.Fault)
	}
	return text
}

// TestRecordAttempts makes the runs that package judge stores. That package says whether their verdicts are right.
func TestRecordAttempts(t *testing.T) {
	if !*recordFlag {
		t.Skip("only with the flag -zoo.record")
	}
	text, err := os.ReadFile(filepath.Join(storedAttempts, "rows.yaml"))
	must(t, err)
	var recipes []recipe
	must(t, yaml.Unmarshal(text, &recipes))
	harness := harnessPath(t)
	t.Setenv("PATH", filepath.Dir(buildProgram(t, "till"))+":"+os.Getenv("PATH")) // so that no record has its path
	runEach(t, recipes, max(1, *parallelFlag/4), func(t *testing.T, r recipe) {
		args := []string{"test", "./system.yaml", "./plan.yaml", "--tries", "1", "--seed", "1", "--suite", "till suite " + r.Suite}
		cmd := exec.CommandContext(t.Context(), harness, append(args, strings.Fields(r.Flags)...)...)
		cmd.Dir = tillFolder(t, "till")
		must(t, os.WriteFile(filepath.Join(cmd.Dir, "plan.yaml"), r.scenario(), 0o644))
		said, err := cmd.CombinedOutput()
		runs, _ := filepath.Glob(filepath.Join(cmd.Dir, "runs/2*/plan"))
		if !oneOf(verdictOf(cmd), "pass", "fail") || len(runs) != 1 {
			t.Fatalf("there is no run with a verdict: %v\n%s", err, said)
		}
		must(t, os.WriteFile(filepath.Join(storedAttempts, r.Name+".zip"), pack(t, runs[0]), 0o644))
	})
}

func (r recipe) String() string { return r.Name }

// pack returns an archive of the records of a run, without those that name the paths of this host.
func pack(t *testing.T, dir string) []byte {
	folder, err := runfolder.Open(dir)
	must(t, err)
	folder.Manifest.Again = ""
	folder.Manifest.Programs = nil
	manifest, err := json.Marshal(folder.Manifest)
	must(t, err)
	must(t, os.WriteFile(folder.Path(runfolder.ManifestFile), manifest, 0o644))
	for _, name := range []string{runfolder.ResultFile, "report.html", "harness.log", runfolder.CommandsDir, "api/data"} {
		must(t, os.RemoveAll(folder.Path(name)))
	}
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	must(t, archive.AddFS(os.DirFS(dir)))
	must(t, archive.Close())
	return packed.Bytes()
}
