package image

import (
	"bufio"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"whitewater/internal/system"
	"whitewater/internal/system/image/imagetest"
)

// withEngines makes the scripts the only engines, so that no test reaches the user's own.
func withEngines(t *testing.T, scripts map[string]string) {
	dir := t.TempDir()
	for _, program := range []string{"newuidmap", "newgidmap", "cat"} {
		if path, err := exec.LookPath(program); err == nil {
			must(t, os.Symlink(path, filepath.Join(dir, program)))
		}
	}
	for program, script := range scripts {
		must(t, os.WriteFile(filepath.Join(dir, program), []byte("#!/bin/sh\n"+script+"\n"), 0o755))
	}
	t.Setenv("PATH", dir)
}

// pin returns what the cache finds for some keys. Unless they say otherwise, it asks no registry.
func pin(t *testing.T, c *Cache, keys system.Container, load ...string) (*system.Pinned, error) {
	if keys.PullPolicy == "" {
		keys.PullPolicy = system.PullNever
	}
	s := &system.System{Container: keys}
	err := c.Pin(t.Context(), s, load, t.Output())
	return s.Pinned, err
}

func wantImage(t *testing.T, want v1.Image) func(*system.Pinned, error) {
	return func(got *system.Pinned, err error) {
		t.Helper()
		if id, _ := want.ConfigName(); err != nil || got.ID != id.String() {
			t.Fatalf("got %+v (%v), want %s", got, err, id)
		}
	}
}

func version(t *testing.T, text string) v1.Image {
	return imagetest.New(t, v1.Config{Cmd: []string{text}}, layer{file("version", text)})
}

// forProcessors returns an index with an image for another processor, and then the given ones for this one.
func forProcessors(t *testing.T, own ...v1.Image) v1.ImageIndex {
	index := mutate.AppendManifests(empty.Index, mutate.IndexAddendum{Add: version(t, "other"), Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: "linux", Architecture: "s390x"}}})
	for _, img := range own {
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: img, Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: "linux", Architecture: runtime.GOARCH}}})
	}
	return index
}

func TestPin_Loads(t *testing.T) {
	c, one, two, three := newCache(t), version(t, "1"), version(t, "2"), version(t, "3")
	withEngines(t, nil)
	archive := imagetest.Save(t, "localhost/app:1", one)
	wantImage(t, one)(pin(t, c, system.Container{Image: "app:1"}, archive))
	wantImage(t, one)(pin(t, c, system.Container{Image: "library/app:1"})) // the cache remembers the name

	text, err := os.ReadFile(imagetest.Save(t, "app", two))
	out, createErr := os.Create(archive + ".gz")
	must(t, errors.Join(err, createErr))
	compressed := gzip.NewWriter(out)
	_, err = compressed.Write(text)
	must(t, errors.Join(err, compressed.Close(), out.Close()))
	wantImage(t, two)(pin(t, c, system.Container{Image: "app:latest"}, archive, out.Name()))

	folder, err := layout.Write(t.TempDir(), empty.Index)
	must(t, errors.Join(err, folder.AppendIndex(forProcessors(t, three))))
	wantImage(t, three)(pin(t, c, system.Container{Image: "any"}, string(folder)))

	_, err = pin(t, c, system.Container{Image: "app:2"}, archive)
	wantError(t, err, "the image app:2: neither Docker, Podman nor the cache has it")
	_, err = pin(t, c, system.Container{Image: "App"})
	wantError(t, err, "no name of an image")
	_, err = pin(t, c, system.Container{Image: "app"}, "doc.go")
	wantError(t, err, "give a file from docker save")
	_, err = pin(t, c, system.Container{Image: "app"}, ".")
	wantError(t, err, "it has no index.json")
}

func TestPin_AsksEngines(t *testing.T) {
	c, img := newCache(t), version(t, "1")
	archive := imagetest.Save(t, "app", img)
	withEngines(t, map[string]string{
		"docker": "echo no daemon >&2; exit 1",
		"podman": `case "$*" in "image inspect "*" app") echo 12ab;; "save 12ab") cat "` + archive + `";; *) exit 1;; esac`,
	})
	wantImage(t, img)(pin(t, c, system.Container{Image: "app"}))
	must(t, os.Remove(archive))
	wantImage(t, img)(pin(t, c, system.Container{Image: "app"})) // it is not saved again
	_, err := pin(t, c, system.Container{Build: &system.Build{Context: t.TempDir()}})
	wantError(t, err, "podman build: exit status 1")
	withEngines(t, nil)
	_, err = pin(t, c, system.Container{Build: &system.Build{Context: t.TempDir()}})
	wantError(t, err, "apt-get install buildah")
}

// startRegistry starts a registry on loopback that knows the user "me" with the password "secret", and returns its address.
func startRegistry(t *testing.T) string {
	if _, err := exec.LookPath("docker-registry"); err != nil {
		t.Skip("needs docker-registry")
	}
	dir := t.TempDir()
	must(t, os.WriteFile(dir+"/users", []byte("me:$2b$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW\n"), 0o600))
	must(t, os.WriteFile(dir+"/config.yml", fmt.Appendf(nil, `{version: 0.1, log: {level: info}, http: {addr: "127.0.0.1:0"},
storage: {filesystem: {rootdirectory: %q}}, auth: {htpasswd: {realm: test, path: %q}}}`, dir+"/store", dir+"/users"), 0o600))
	cmd := exec.CommandContext(t.Context(), "docker-registry", "serve", dir+"/config.yml")
	cmd.Env = []string{"OTEL_TRACES_EXPORTER=none"}
	said, err := cmd.StderrPipe()
	must(t, errors.Join(err, cmd.Start()))
	t.Cleanup(func() { _ = cmd.Wait() })
	for lines := bufio.NewScanner(said); lines.Scan(); {
		if m := regexp.MustCompile(`listening on (127\.0\.0\.1:\d+)`).FindStringSubmatch(lines.Text()); m != nil {
			go func() { _, _ = io.Copy(io.Discard, said) }()
			return m[1]
		}
		t.Log(lines.Text())
	}
	t.Fatal("the registry has ended")
	return ""
}

func TestPin_Pulls(t *testing.T) {
	c, address, one, two := newCache(t), startRegistry(t), version(t, "1"), version(t, "2")
	withEngines(t, nil)
	home := t.TempDir()
	for _, variable := range []string{"HOME", "DOCKER_CONFIG", "XDG_RUNTIME_DIR", "XDG_CONFIG_HOME", "REGISTRY_AUTH_FILE"} {
		t.Setenv(variable, home+"/none")
	}
	missing, always := system.Container{Image: address + "/app:1", PullPolicy: system.PullMissing}, system.Container{Image: address + "/app:1", PullPolicy: system.PullAlways}
	push := func(index v1.ImageIndex) string {
		ref, err := name.ParseReference(missing.Image)
		digest, digestErr := index.Digest()
		must(t, errors.Join(err, digestErr, remote.WriteIndex(ref, index, remote.WithAuth(&authn.Basic{Username: "me", Password: "secret"}))))
		return digest.String()
	}
	digest := push(forProcessors(t, one))
	_, err := pin(t, c, missing)
	wantError(t, err, "log in with docker login")

	t.Setenv("DOCKER_CONFIG", home)
	must(t, os.WriteFile(home+"/config.json", fmt.Appendf(nil, `{"auths": {%q: {"auth": %q}}}`, address, base64.StdEncoding.EncodeToString([]byte("me:secret"))), 0o600))
	wantImage(t, one)(pin(t, c, missing))
	push(forProcessors(t, two))
	if got, err := pin(t, c, missing); err != nil || got.Digest != digest {
		t.Errorf("a name that the cache knows is %+v (%v), want the digest %s", got, err, digest)
	}
	wantImage(t, two)(pin(t, c, always))
	wantImage(t, one)(pin(t, c, system.Container{Image: address + "/app@" + digest, PullPolicy: system.PullMissing}))
	push(forProcessors(t))
	_, err = pin(t, c, always)
	wantError(t, err, `it is for "linux/s390x"`)
}

func TestPin_Builds(t *testing.T) {
	if Builder() != "buildah" {
		t.Skip("needs buildah")
	}
	c, dir, store := newCache(t), t.TempDir(), imagetest.TempDir(t)
	must(t, os.WriteFile(dir+"/storage.conf", fmt.Appendf(nil, "[storage]\ndriver = \"vfs\"\nrunroot = %q\ngraphroot = %q\nrootless_storage_path = %[2]q\n", store+"/run", store+"/graph"), 0o600))
	t.Setenv("CONTAINERS_STORAGE_CONF", dir+"/storage.conf")
	if said, err := exec.Command("buildah", "images").CombinedOutput(); err != nil {
		t.Skipf("needs a buildah that works for this user: %s", said)
	}
	must(t, os.WriteFile(dir+"/word", []byte("built"), 0o644))
	must(t, os.WriteFile(dir+"/Recipe", []byte("FROM scratch AS wanted\nARG NAME\nCOPY word /$NAME\nHEALTHCHECK --retries=7 CMD true\nFROM scratch\nCOPY absent /\n"), 0o644))
	build := &system.Build{Context: dir, Dockerfile: "Recipe", Args: map[string]string{"NAME": "named"}, Target: "wanted"}
	s := &system.System{Roles: system.Roles{
		{Container: system.Container{Image: "app", PullPolicy: system.PullNever}},
		{Container: system.Container{Image: "app", Build: build}},
	}}
	var said strings.Builder
	if err := c.Pin(t.Context(), s, nil, &said); err != nil {
		t.Fatalf("%v\n%s", err, &said)
	}
	got := s.Roles[0].Pinned
	img, err := c.Image(got.ID)
	must(t, err)
	if h := got.Healthcheck; tree(t, img.Root)["/named"] != "built" || h == nil || h.Retries != 7 || !slices.Equal(h.Test, []string{"CMD-SHELL", "true"}) {
		t.Errorf("it has built %+v, with the files %v", got, tree(t, img.Root))
	}
}
