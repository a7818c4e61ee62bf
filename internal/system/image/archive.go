package image

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// stored is an image in an archive or an OCI folder.
type stored struct {
	names  []string
	digest string // of its manifest or index; "": an archive does not say
	open   func() (v1.Image, error)
}

// is reports whether a reference means the image. Podman and buildah put localhost/ before a short name.
func (s stored) is(ref name.Reference) bool {
	if pinned, ok := ref.(name.Digest); ok && s.digest == pinned.DigestStr() {
		return true
	}
	return slices.ContainsFunc(s.names, func(text string) bool {
		for _, form := range []string{text, strings.TrimPrefix(text, "localhost/")} {
			if own, err := name.ParseReference(form); err == nil && own.Name() == ref.Name() {
				return true
			}
		}
		return false
	})
}

// load lists the images in an archive of docker save, which may be compressed with gzip, or in an OCI folder.
func (f *fetcher) load(ctx context.Context, file string) ([]stored, error) {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return listFolder(file)
	}
	archive, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	f.files = append(f.files, archive)
	if compressed, err := gzip.NewReader(archive); err == nil { // the reader of archives jumps around
		if archive, err = f.cache.scratch(); err != nil {
			return nil, err
		}
		f.files = append(f.files, archive)
		if _, err := copyUpTo(ctx, archive, compressed, maxBytes, func(n int64) { fmt.Fprintf(f.out, "%s: read %d MB\n", file, n/1e6) }); err != nil {
			return nil, err
		}
	}
	return listArchive(archive)
}

// section lets the reader of archives skip entries without reading them.
type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

func listArchive(archive *os.File) (all []stored, err error) {
	const remedy = "give a file from docker save, or an OCI folder; unpack an OCI archive with tar first"
	info, err := archive.Stat()
	if err != nil {
		return nil, err
	}
	opener := func() (io.ReadCloser, error) { return section{io.NewSectionReader(archive, 0, info.Size())}, nil }
	if err := isSmall(archive, "manifest.json"); err != nil {
		return nil, fmt.Errorf("%w: %s", err, remedy)
	}
	manifest, err := tarball.LoadManifest(opener)
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, remedy)
	}
	for _, d := range manifest {
		all = append(all, stored{d.RepoTags, "", func() (v1.Image, error) {
			if err := isSmall(archive, d.Config); err != nil {
				return nil, err
			}
			if len(d.RepoTags) == 0 {
				return tarball.Image(opener, nil)
			}
			tag, err := name.NewTag(d.RepoTags[0])
			if err != nil {
				return nil, err
			}
			return tarball.Image(opener, &tag)
		}})
	}
	return all, nil
}

var errLongDescription = fmt.Errorf("a description of an image may have at most %d MiB", maxDescription>>20)

// isSmall checks an entry that will be read into memory.
func isSmall(archive io.ReadSeeker, entry string) error {
	return eachEntry(archive, func(h *tar.Header, _ io.Reader) error {
		if path.Clean(h.Name) == path.Clean(entry) && (h.Size > maxDescription || h.Typeflag != tar.TypeReg) {
			return errLongDescription
		}
		return nil
	})
}

func listFolder(dir string) (all []stored, err error) {
	if info, err := os.Stat(filepath.Join(dir, "index.json")); err != nil {
		return nil, errors.New("it has no index.json: give an OCI folder, or a file from docker save")
	} else if info.Size() > maxDescription {
		return nil, errLongDescription
	}
	index, err := layout.ImageIndexFromPath(dir)
	if err != nil {
		return nil, err
	}
	list, err := index.IndexManifest()
	if err != nil {
		return nil, err
	}
	for _, d := range list.Manifests {
		names := []string{d.Annotations["io.containerd.image.name"], d.Annotations["org.opencontainers.image.ref.name"]}
		names = slices.DeleteFunc(names, func(text string) bool { return text == "" })
		all = append(all, stored{names, d.Digest.String(), func() (v1.Image, error) { return choose(index, d) }})
	}
	return all, nil
}

// choose returns the image of an entry of an index. If the entry is a list of images, it returns the one for this machine.
func choose(index v1.ImageIndex, d v1.Descriptor) (v1.Image, error) {
	if d.Size > maxDescription {
		return nil, errLongDescription
	}
	if !d.MediaType.IsIndex() {
		return checked(index.Image(d.Digest))
	}
	inner, err := index.ImageIndex(d.Digest)
	if err != nil {
		return nil, err
	}
	return forThisMachine(inner)
}

func forThisMachine(index v1.ImageIndex) (v1.Image, error) {
	list, err := index.IndexManifest()
	if err != nil {
		return nil, err
	}
	var others []string
	for _, d := range list.Manifests {
		switch p := d.Platform; {
		case !d.MediaType.IsImage() || d.Size > maxDescription:
		case p == nil || p.OS == "linux" && p.Architecture == runtime.GOARCH:
			return checked(index.Image(d.Digest))
		case p.OS != "unknown": // these are attestations
			others = append(others, p.String())
		}
	}
	return nil, otherProcessor(strings.Join(others, ", "))
}

// checked passes on an image whose configuration may be read into memory.
func checked(img v1.Image, err error) (v1.Image, error) {
	if err != nil {
		return nil, err
	}
	manifest, err := img.Manifest()
	if err == nil && manifest.Config.Size > maxDescription {
		err = errLongDescription
	}
	return img, err
}
