package differential

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/system/image"
)

func TestServicesSeeWhatTheySeeUnderDocker(t *testing.T) {
	if !isolated(t) {
		return
	}
	startEngine(t)
	for _, project := range projects(t) {
		t.Run(project, func(t *testing.T) {
			t.Parallel()
			harness := underHarness(t, project) // first, so that it finds no image that Compose has built
			docker := underDocker(t, project)
			for _, problem := range compare(factNames(t, project), docker, harness, known()) {
				t.Error(problem)
			}
			for _, name := range factNames(t, project) {
				if testing.Verbose() {
					t.Logf("%s: %s", name, docker[name])
				}
			}
		})
	}
}

// copyOf returns a folder with the files of a project, which its services may change.
func copyOf(t *testing.T, project string) string {
	dir := filepath.Join(t.TempDir(), project)
	must(t, os.CopyFS(dir, os.DirFS(filepath.Join("testdata", project))))
	return dir
}

// underHarness leaves the harness only the engine as a source of images, and as a builder. No service may notice nohup.
func underHarness(t *testing.T, project string) facts {
	programs, out := t.TempDir(), t.TempDir()
	must(t, os.Symlink(client(t), filepath.Join(programs, "docker")))
	cmd := exec.Command("nohup", filepath.Join(cmdtest.Bin(t), "harness"), "test", "compose.yaml", "./plan.yaml", "--tries", "1", "--seed", "1", "--out", out)
	cmd.Dir, cmd.Env = copyOf(t, project), append(os.Environ(), "PATH="+programs, image.CacheVariable+"="+t.TempDir())
	if said, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("the harness: %v\n%s", err, said)
	}
	logs, err := filepath.Glob(filepath.Join(out, "*", "plan", "*", "std*.log"))
	must(t, err)
	var output strings.Builder
	for _, log := range logs {
		output.WriteString(read(t, log))
	}
	return factsIn(output.String())
}

func underDocker(t *testing.T, project string) facts {
	dir := copyOf(t, project)
	compose := func(args ...string) string {
		cmd := exec.Command("docker-compose", args...)
		cmd.Dir = dir
		return run(t, cmd)
	}
	docker := func(command, node string) string {
		if !strings.Contains(node, "-") { // only replicas have a number in a scenario
			node += "-1"
		}
		return run(t, exec.Command(client(t), command, project+"-"+node))
	}
	var plan struct {
		Timeline []struct {
			Kill, Stop, Restart, Pause, Resume string
			Await                              struct{ Printed struct{ Of, Line string } }
		}
	}
	must(t, yaml.Unmarshal([]byte(read(t, filepath.Join(dir, "plan.yaml"))), &plan))
	defer compose("down", "--timeout", "0") // the containers' cgroups would outlast the namespaces
	compose("up", "--detach")
	for _, step := range plan.Timeline {
		for command, node := range map[string]string{"kill": step.Kill, "stop": step.Stop, "start": step.Restart, "pause": step.Pause, "unpause": step.Resume} {
			if node != "" {
				docker(command, node)
			}
		}
		if p := step.Await.Printed; p.Of != "" {
			await(t, p.Of, p.Line, func() string { return docker("logs", p.Of) })
		}
	}
	return factsIn(compose("logs", "--no-log-prefix", "--no-color"))
}
