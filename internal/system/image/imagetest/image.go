package imagetest

import (
	"archive/tar"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"whitewater/internal/base/ids"
)

// Entry is one entry of a layer.
type Entry struct {
	tar.Header
	Text string
}

// File returns a file that all may read and run.
func File(name, text string) Entry {
	return Entry{tar.Header{Typeflag: tar.TypeReg, Name: name, Mode: 0o755, Size: int64(len(text))}, text}
}

// Folder returns a folder of a user, and of the group with the same number.
func Folder(name string, mode int64, owner int) Entry {
	return Entry{Header: tar.Header{Typeflag: tar.TypeDir, Name: name, Mode: mode, Uid: owner, Gid: owner}}
}

// Link returns a symbolic link.
func Link(name, target string) Entry {
	return Entry{Header: tar.Header{Typeflag: tar.TypeSymlink, Name: name, Linkname: target}}
}

// Programs returns programs of the host for the folder /bin, and the libraries that they need. It skips the test if one is missing.
func Programs(t testing.TB, names ...string) (all []Entry) {
	t.Helper()
	var paths []string
	for _, name := range names {
		paths = append(paths, find(t, name))
		all = append(all, copyOf(t, "bin/"+name, paths[len(paths)-1]))
	}
	return append(all, Libraries(t, paths...)...)
}

// Libraries returns the libraries that programs of the host need.
func Libraries(t testing.TB, programs ...string) (all []Entry) {
	t.Helper()
	said, _ := exec.Command(find(t, "ldd"), programs...).Output() // it fails for a program without libraries
	seen := map[string]bool{}
	for _, match := range regexp.MustCompile(`(/\S+) \(0x`).FindAllStringSubmatch(string(said), -1) {
		if library := match[1]; !seen[library] {
			seen[library], all = true, append(all, copyOf(t, library[1:], library))
		}
	}
	return all
}

func find(t testing.TB, program string) string {
	t.Helper()
	path, err := exec.LookPath(program)
	if err != nil {
		t.Skip("needs " + program)
	}
	return path
}

func copyOf(t testing.TB, name, path string) Entry {
	t.Helper()
	text, err := os.ReadFile(path)
	must(t, err)
	return File(name, string(text))
}

// New returns an image for this machine.
func New(t testing.TB, config v1.Config, layers ...[]Entry) v1.Image {
	t.Helper()
	img, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{OS: "linux", Architecture: runtime.GOARCH, Config: config, RootFS: v1.RootFS{Type: "layers"}})
	must(t, err)
	for _, entries := range layers {
		var text bytes.Buffer
		archive := tar.NewWriter(&text)
		for _, e := range entries {
			must(t, archive.WriteHeader(&e.Header))
			_, err := io.WriteString(archive, e.Text)
			must(t, err)
		}
		must(t, archive.Close())
		img, err = mutate.AppendLayers(img, static.NewLayer(text.Bytes(), types.DockerUncompressedLayer))
		must(t, err)
	}
	return img
}

// Save writes an image as docker save does, and returns the file.
func Save(t testing.TB, tag string, img v1.Image) string {
	t.Helper()
	ref, err := name.NewTag(tag)
	must(t, err)
	file := filepath.Join(t.TempDir(), "image.tar")
	must(t, tarball.WriteToFile(file, ref, img))
	return file
}

// TempDir is like t.TempDir for a folder that will hold files of other ids.
func TempDir(t testing.TB) string {
	dir := t.TempDir()
	t.Cleanup(func() { must(t, ids.RemoveAll(dir)) })
	return dir
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
