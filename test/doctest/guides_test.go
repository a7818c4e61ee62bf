package doctest_test

import (
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/runner"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

func TestMain(m *testing.M) {
	runner.Main() // a copy of this process unpacks images
	m.Run()
}

// A need prepares the shell for a page, or skips the page's test.
type need func(*shell)

// runnable returns the pages whose commands TestPages runs, with what each needs. "doctor" is the output of harness doctor.
func runnable(doctor string) map[string][]need {
	redis, etcd, python := program("redis-server", "redis-cli"), program("etcd"), program("python3")
	machines, disks, tracer := allowed(doctor, "machines"), allowed(doctor, "seccomp listener"), allowed(doctor, "own clocks")
	compose := filesOf("docs/guides/compose.md")
	return map[string][]need{
		"README.md":                       {machines},
		"docs/getting-started.md":         {machines, disks},
		"docs/raftnode/raftnode.md":       nil,
		"docs/raftnode/operations.md":     nil,
		"docs/guides/add-checks.md":       {python, etcd, program("nginx", "curl"), machines},
		"docs/guides/ci.md":               {machines, disks, redisImage, compose},
		"docs/guides/client.md":           {python, redis, disks},
		"docs/guides/clock-faults.md":     {redis, tracer},
		"docs/guides/cluster-test.md":     nil,
		"docs/guides/compose.md":          {machines, disks, redisImage},
		"docs/guides/console.md":          {stopCluster},
		"docs/guides/database.md":         {python, etcd, machines, disks},
		"docs/guides/debug-a-failure.md":  {machines, disks, redisImage, compose},
		"docs/guides/disk-faults.md":      {redis, disks},
		"docs/guides/failpoints.md":       {redis, etcd, machines, disks, tracer},
		"docs/guides/go.md":               {moduleGraph},
		"docs/guides/histories.md":        nil,
		"docs/guides/hunt.md":             {redis, disks},
		"docs/guides/images.md":           {machines, disks, redisImage},
		"docs/guides/install.md":          {machines, disks, tracer},
		"docs/guides/maelstrom.md":        {python},
		"docs/guides/mit-lab.md":          nil,
		"docs/guides/network-faults.md":   {etcd, machines},
		"docs/guides/report.md":           {redis, disks, filesOf("docs/guides/disk-faults.md")},
		"docs/guides/checklist.md":        {redis, machines, filesOf("docs/guides/request-faults.md")},
		"docs/guides/request-faults.md":   {redis, machines},
		"docs/guides/services.md":         {redis, machines},
		"docs/guides/shards.md":           {redis, machines},
		"docs/guides/skip-time.md":        {redis, machines, tracer},
		"docs/guides/suite.md":            {redis, machines, program("pytest")},
		"docs/guides/test-commands.md":    {redis},
		"docs/guides/troubleshooting.md":  {redis, disks},
		"docs/guides/write-a-scenario.md": {etcd, machines},
		"docs/guides/writes.md":           {python, program("curl"), machines},
	}
}

func guides(t *testing.T) []string {
	t.Helper()
	return slices.DeleteFunc(pages(t), func(page string) bool { return !strings.HasPrefix(page, "docs/guides/") })
}

// TestGuides_AllRun: every guide has commands, and TestPages runs them.
func TestGuides_AllRun(t *testing.T) {
	for _, guide := range guides(t) {
		if _, ok := runnable("")[guide]; !ok {
			t.Errorf("no test runs %s: add it to runnable", guide)
		}
		if !strings.Contains(read(t, guide), "\n```console\n$ ") {
			t.Errorf("%s has no command to run: add a console block", guide)
		}
	}
}

// TestGuides_Messages: the messages in the guides' tables of errors are in the source. "…" stands for a part that varies.
func TestGuides_Messages(t *testing.T) {
	var source strings.Builder
	for _, folder := range []string{"cmd", "internal", "pkg"} {
		err := fs.WalkDir(os.DirFS(project), folder, func(file string, _ fs.DirEntry, err error) error {
			if strings.HasSuffix(file, ".go") && !strings.HasSuffix(file, "_test.go") {
				source.WriteString(read(t, file))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	tables, rows := regexp.MustCompile(`(?m)^\| message \|.*\n(\|.*\n)+`), regexp.MustCompile("(?m)^\\| `([^`]+)`")
	count := 0
	for _, guide := range guides(t) {
		for _, row := range rows.FindAllStringSubmatch(strings.Join(tables.FindAllString(read(t, guide), -1), ""), -1) {
			count++
			for part := range strings.SplitSeq(row[1], "…") {
				if !strings.Contains(source.String(), strings.TrimSpace(part)) {
					t.Errorf("%s quotes a message that the source does not have: %q", guide, part)
				}
			}
		}
	}
	if count == 0 {
		t.Error("found no table of messages")
	}
}

func program(names ...string) need {
	return func(s *shell) {
		for _, name := range names {
			if _, err := exec.LookPath(name); err != nil {
				s.t.Skip("needs " + name)
			}
		}
	}
}

// allowed needs a "yes" in a row of harness doctor.
func allowed(doctor, row string) need {
	return func(s *shell) {
		switch found := regexp.MustCompile(`(?m)^(yes|no) +` + row + `  +(.*)`).FindStringSubmatch(doctor); {
		case found == nil:
			s.t.Fatalf("harness doctor has no row %q:\n%s", row, doctor)
		case found[1] == "no":
			s.t.Skipf("needs %s: %s", row, found[2])
		}
	}
}

// filesOf saves the files that another page shows.
func filesOf(page string) need {
	return func(s *shell) {
		for _, block := range fence.FindAllStringSubmatch(read(s.t, page), -1) {
			if file, body := block[2], block[3]; file != "" {
				s.save(file, body)
			}
		}
	}
}

// stopCluster ends what harness up has started, which would outlive the shell of a page that fails.
func stopCluster(s *shell) {
	s.t.Cleanup(func() {
		down := exec.Command(filepath.Join(s.dir, "bin/harness"), "down")
		down.Dir = s.dir
		_ = down.Run() // usually the page has done it
	})
}

// redisImage gives the shell a cache with an image redis:7, made of the host's programs, so that no test asks a registry or an engine.
func redisImage(s *shell) {
	t := s.t
	// The official image has no protected mode either.
	files := append(imagetest.Programs(t, "redis-server", "redis-cli", "sh", "grep"),
		imagetest.Folder("data", 0o755, 0), imagetest.File("bin/entrypoint", "#!/bin/sh\nexec \"$@\" --protected-mode no\n"))
	archive := imagetest.Save(t, "redis:7", imagetest.New(t, v1.Config{
		Entrypoint: []string{"entrypoint"}, Cmd: []string{"redis-server"}, WorkingDir: "/data",
		Volumes: map[string]struct{}{"/data": {}}, ExposedPorts: map[string]struct{}{"6379/tcp": {}},
	}, files))
	user, err := system.Parse("redis.yaml", []byte(`{name: redis, image: "redis:7", ports: {p: 6379}, client: {driver: redis, url: "redis://${listen.p}"}}`))
	if err != nil {
		t.Fatal(err)
	}
	folder := imagetest.TempDir(t)
	cache, err := image.Open(t.Context(), filepath.Join(folder, "images"))
	if err != nil {
		t.Fatal(err)
	}
	defer cache.Close()
	if err := cache.Pin(t.Context(), user, []string{archive}, io.Discard); err != nil {
		t.Fatal(err)
	}
	barrier := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("the page tries to reach %s: it may use only the image redis:7 from the cache", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	t.Cleanup(barrier.Close)
	s.run("export WHITEWATER_CACHE='" + folder + "' NO_PROXY= no_proxy= HTTPS_PROXY=" + strings.Replace(barrier.URL, pageAddress, "localhost", 1))
	s.run("mkdir .engines && ln -s /bin/false .engines/docker && ln -s /bin/false .engines/podman && PATH=$PWD/.engines:$PATH")
}

// moduleGraph downloads the go.mod files of all modules. A workspace reads them, also those that no build for this host needs.
func moduleGraph(s *shell) {
	if said, err := cmdtest.Go(s.t, "mod", "graph").CombinedOutput(); err != nil {
		s.t.Fatalf("go mod graph: %v\n%s", err, said)
	}
}
