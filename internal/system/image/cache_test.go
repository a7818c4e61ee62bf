package image

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/reexec"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster/host/machine"
	"whitewater/internal/system"
	"whitewater/internal/system/image/imagetest"
)

type layer = []imagetest.Entry

var (
	file = imagetest.File
	link = imagetest.Link
)

func TestMain(m *testing.M) {
	reexec.Main(slices.Concat(machine.Helpers(), ids.Helpers(), Helpers())...)
	os.Exit(m.Run())
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, words string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), words) {
		t.Errorf("got the error %v, want one with %q", err, words)
	}
}

func newCache(t testing.TB) *Cache {
	t.Helper()
	if err := machine.Probe(machine.UserNamespaces); err != nil {
		t.Skipf("needs user namespaces: %v", err)
	}
	c, err := Open(t.Context(), imagetest.TempDir(t))
	must(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func quietly(string) {}

// tree returns the text of each file below a folder, and the target of each link.
func tree(t *testing.T, root string) map[string]string {
	t.Helper()
	all := map[string]string{}
	must(t, filepath.WalkDir(root, func(path string, e fs.DirEntry, err error) error {
		if target, linkErr := os.Readlink(path); linkErr == nil {
			all[path[len(root):]] = "-> " + target
		} else if err == nil && !e.IsDir() {
			text, readErr := os.ReadFile(path)
			all[path[len(root):]], err = string(text), readErr
		}
		return err
	}))
	return all
}

func hardLink(name, target string) imagetest.Entry {
	return imagetest.Entry{Header: tar.Header{Typeflag: tar.TypeLink, Name: name, Linkname: target}}
}

func TestAdd_AppliesLayersInOrder(t *testing.T) {
	t.Parallel()
	device := imagetest.Entry{Header: tar.Header{Typeflag: tar.TypeChar, Name: "dev/null", Devmajor: 1, Devminor: 3}}
	img, err := newCache(t).Add(t.Context(), imagetest.New(t, v1.Config{User: "app"},
		layer{
			file("kept", "1"), file("gone", "1"), file("opaque/old", "1"), file("was-folder/a", "1"), file("was-file", "1"), file("first", "1"),
			hardLink("second", "first"), link("var/run", "/run"), imagetest.Folder("run", 0o555, 0), imagetest.Folder("home", 0o2755, 999), device,
		},
		layer{
			file(".wh.gone", ""), file("opaque/early", "2"), file("opaque/.wh..wh..opq", ""), file("opaque/late", "2"), file("was-folder", "2"),
			imagetest.Folder("was-file", 0o755, 0), file("was-file/a", "2"), file("first", "2"), file("var/run/pid", "2"), file("absent/.wh.a", ""),
		}), quietly)
	must(t, err)
	want := map[string]string{
		"/kept": "1", "/opaque/early": "2", "/opaque/late": "2", "/was-folder": "2", "/was-file/a": "2", "/first": "2", "/second": "1",
		"/var/run": "-> /run", "/run/pid": "2",
	}
	if diff := cmp.Diff(want, tree(t, img.Root)); diff != "" || img.Config.User != "app" {
		t.Errorf("the user is %q, and the files differ: %s", img.Config.User, diff)
	}
	info, err := os.Stat(img.Root + "/home")
	must(t, err)
	if own := int(info.Sys().(*syscall.Stat_t).Uid) == os.Geteuid(); info.Mode() != fs.ModeDir|fs.ModeSetgid|0o755 || own != (ids.Missing() != nil) {
		t.Errorf("a folder of another user has the mode %v; it is ours: %v", info.Mode(), own)
	}
}

func TestAdd_WritesNothingOutside(t *testing.T) {
	t.Parallel()
	c, outside := newCache(t), t.TempDir()
	must(t, os.WriteFile(outside+"/mine", []byte("untouched"), 0o644))
	up := strings.Repeat("../", 20) + outside[1:]
	for _, layers := range [][]layer{
		{{file(up+"/mine", "x"), file(outside+"/new", "x")}},
		{{link("a", outside), file("a/mine", "x")}},
		{{link("a", up)}, {file("a/mine", "x")}},
		{{link("a", outside+"/mine"), file("a", "x")}},
		{{hardLink("a", up+"/mine"), file("a", "x")}},
		{{link("a", outside)}, {file("a/.wh.mine", ""), file("a/.wh..wh..opq", "")}},
		{{file(up+"/.wh.mine", ""), file(".wh...", "")}},
	} {
		img, err := c.Add(t.Context(), imagetest.New(t, v1.Config{}, layers...), quietly) // it may be refused
		if got := tree(t, outside); len(got) != 1 || got["/mine"] != "untouched" {
			t.Fatalf("%v (%v) has left %v outside", layers, err, got)
		}
		if entries, _ := os.ReadDir(filepath.Dir(img.Root)); err == nil && len(entries) != 2 {
			t.Errorf("%v has left %v beside its root", layers, entries)
		}
	}
}

// withLayer is an image whose only layer has other contents than its configuration says.
type withLayer struct {
	v1.Image
	contents func() io.Reader
}

type otherContents struct {
	v1.Layer
	contents func() io.Reader
}

func (l otherContents) Uncompressed() (io.ReadCloser, error) { return io.NopCloser(l.contents()), nil }

func (i withLayer) Layers() ([]v1.Layer, error) {
	return []v1.Layer{otherContents{contents: i.contents}}, nil
}

func TestAdd_Refuses(t *testing.T) {
	t.Parallel()
	c, sound := newCache(t), imagetest.New(t, v1.Config{}, layer{file("a", "1")})
	config, err := sound.ConfigFile()
	must(t, err)
	config = config.DeepCopy()
	config.Architecture = "s390x"
	foreign, err := mutate.ConfigFile(sound, config)
	must(t, err)
	_, err = c.Add(t.Context(), foreign, quietly)
	wantError(t, err, `it is for "linux/s390x", and this machine is linux/`)
	_, err = c.Add(t.Context(), imagetest.New(t, v1.Config{}, make([]layer, maxLayers+1)...), quietly)
	wantError(t, err, "257 layers")
	_, err = c.Add(t.Context(), withLayer{sound, func() io.Reader { return strings.NewReader("other") }}, quietly)
	wantError(t, err, "layer 1 of 1: it is damaged")

	var text bytes.Buffer
	must(t, tar.NewWriter(&text).WriteHeader(&tar.Header{Name: "huge", Size: maxBytes + 1}))
	wantError(t, (&unpacking{bytes: maxBytes, entries: 1}).measure(bytes.NewReader(text.Bytes())), "more than 32 GiB")
	wantError(t, (&unpacking{bytes: 2 * maxBytes}).measure(bytes.NewReader(text.Bytes())), "more than 2000000 files")
	_, err = copyUpTo(t.Context(), io.Discard, &text, 100, nil)
	wantError(t, err, "more than 32 GiB")
}

func TestAdd_SurvivesInterruptsAndCompany(t *testing.T) {
	t.Parallel()
	c, source := newCache(t), imagetest.New(t, v1.Config{}, layer{file("a", "1")}, layer{file("b", "2")})
	id, err := source.ConfigName()
	must(t, err)
	ctx, interrupt := context.WithCancel(t.Context())
	if _, err := c.Add(ctx, source, func(string) { interrupt() }); !errors.Is(err, context.Canceled) {
		t.Errorf("an interrupted unpacking: %v", err)
	}
	if _, err := c.Image(id.String()); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("half an image is in the cache: %v", err)
	}
	must(t, os.MkdirAll(c.folder(id)+unfinishedOf+"/root/left-by-a-kill", 0o755))

	var all sync.WaitGroup
	var unpacked atomic.Int32
	for range 4 {
		all.Go(func() {
			img, err := c.Add(t.Context(), source, func(line string) { unpacked.Add(int32(strings.Count(line, "unpacking"))) })
			if entries, _ := os.ReadDir(img.Root); err != nil || len(entries) != 2 || img.ID != id.String() {
				t.Errorf("%s has %v: %v", img.ID, entries, err)
			}
		})
	}
	if all.Wait(); unpacked.Load() != 2 {
		t.Errorf("%d layers were unpacked, want 2", unpacked.Load())
	}
}

// It is not parallel: a child of another test holds a copy of the lock between its fork and its exec.
func TestClear(t *testing.T) {
	c := newCache(t)
	img, err := c.Add(t.Context(), imagetest.New(t, v1.Config{}, layer{imagetest.Folder("closed", 0o500, 999), file("closed/a", "1")}), quietly)
	must(t, errors.Join(err, c.remember("a", img)))
	_, err = Clear(c.dir)
	wantError(t, err, "a run or a hunt uses the images")
	must(t, c.Close())
	if count, err := Clear(c.dir); count != 1 || err != nil || len(tree(t, c.dir)) != 1 {
		t.Errorf("it has removed %d images (%v), and left more than the lock: %v", count, err, tree(t, c.dir))
	}
	if count, err := Clear(c.dir + "/absent"); count != 0 || err != nil {
		t.Errorf("without a cache: %d, %v", count, err)
	}
}

func TestCache_KeepsTheStartIntervalOfAnImage(t *testing.T) {
	c := &Cache{dir: t.TempDir()}
	id := v1.Hash{Algorithm: "sha256", Hex: strings.Repeat("a", 64)}
	const config = `{"config": {"Healthcheck": {"Test": ["CMD", "true"], "StartPeriod": 60000000000, "StartInterval": 200000000}}}`
	must(t, os.MkdirAll(c.folder(id), 0o700))
	must(t, os.WriteFile(filepath.Join(c.folder(id), configFile), []byte(config), 0o644))
	img, err := c.Image(id.String())
	must(t, err)
	keys := system.Container{Pinned: img.pinned()}
	if got := keys.NextHealthcheck(0); got != 200*time.Millisecond {
		t.Errorf("the first check is after %v", got)
	}
	keys.Healthcheck = &system.Healthcheck{StartInterval: yamlfile.Duration(time.Second)}
	if got := keys.NextHealthcheck(0); got != time.Second {
		t.Errorf("with start_interval, the first check is after %v", got)
	}
}
