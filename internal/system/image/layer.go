package image

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/base/ids"
	"whitewater/internal/base/plural"
	"whitewater/internal/base/reexec"
)

// Limits of an image. The first two hold for all its layers together.
const (
	maxBytes       = 32 << 30
	maxEntries     = 2_000_000
	maxLayers      = 256
	maxDescription = 8 << 20 // bytes of its configuration, and of the list of images in an archive
)

// unpackName is the name (argv[0]) under which this package runs the executable again, to apply the layer on its input to a folder.
const unpackName = "whitewater-unpack"

// Helpers returns the processes that this package starts.
func Helpers() []reexec.Helper {
	return []reexec.Helper{
		{Name: unpackName, Args: 2, Run: func(args []string) error { return unpack(os.Stdin, args[0], args[1] == "true") }},
	}
}

// Add unpacks an image, unless the cache has it. "say" gets lines about the progress.
func (c *Cache) Add(ctx context.Context, source v1.Image, say func(string)) (Image, error) {
	text, config, err := configOf(source)
	if err != nil {
		return Image{}, err
	}
	id := v1.Hash{Algorithm: "sha256", Hex: fmt.Sprintf("%x", sha256.Sum256(text))}
	if img, err := c.Image(id.String()); !errors.Is(err, fs.ErrNotExist) {
		return img, err
	}
	folder := c.folder(id)
	if err := os.MkdirAll(filepath.Dir(folder), 0o700); err != nil {
		return Image{}, err
	}
	lock, err := await(ctx, folder+".lock", syscall.LOCK_EX, func() { say("waiting for another process that unpacks it") })
	if err != nil {
		return Image{}, err
	}
	defer lock.Close()
	if img, err := c.Image(id.String()); !errors.Is(err, fs.ErrNotExist) {
		return img, err
	}
	u := unpacking{cache: c, dir: folder + unfinishedOf, lock: lock, say: say, bytes: maxBytes, entries: maxEntries}
	if err := errors.Join(ids.RemoveAll(u.dir), os.MkdirAll(filepath.Join(u.dir, rootDir), 0o755)); err != nil {
		return Image{}, err
	}
	if err = os.WriteFile(filepath.Join(u.dir, configFile), text, 0o644); err == nil {
		err = u.all(ctx, source, config.RootFS.DiffIDs)
	}
	if err == nil {
		err = os.Rename(u.dir, folder)
	}
	if err != nil {
		return Image{}, errors.Join(err, ids.RemoveAll(u.dir))
	}
	return c.Image(id.String())
}

// configOf reads the configuration of an image, and checks that it can run here.
func configOf(source v1.Image) ([]byte, *v1.ConfigFile, error) {
	text, err := source.RawConfigFile()
	if err != nil {
		return nil, nil, err
	}
	config, err := v1.ParseConfigFile(bytes.NewReader(text))
	switch {
	case err != nil:
		return nil, nil, fmt.Errorf("read its configuration: %w", err)
	case config.OS != "linux" || config.Architecture != runtime.GOARCH:
		return nil, nil, otherProcessor(config.OS + "/" + config.Architecture)
	case len(config.RootFS.DiffIDs) == 0 || len(config.RootFS.DiffIDs) > maxLayers:
		return nil, nil, fmt.Errorf("it has %d layers, and must have from 1 to %d", len(config.RootFS.DiffIDs), maxLayers)
	}
	return text, config, nil
}

func otherProcessor(platforms string) error {
	return fmt.Errorf("it is for %q, and this machine is linux/%s: build or save it with --platform linux/%[2]s", platforms, runtime.GOARCH)
}

// unpacking is an image on its way into the cache.
type unpacking struct {
	cache          *Cache
	dir            string
	lock           *os.File
	say            func(string)
	bytes, entries int64 // what the limits still allow
}

func (u *unpacking) all(ctx context.Context, source v1.Image, digests []v1.Hash) error {
	layers, err := source.Layers()
	if err != nil {
		return err
	}
	if len(layers) != len(digests) {
		return fmt.Errorf("it has %s, but its configuration names %d", plural.Count(len(layers), "layer"), len(digests))
	}
	for i, layer := range layers {
		name := fmt.Sprintf("layer %d of %d", i+1, len(layers))
		if err := u.layer(ctx, name, layer, digests[i], i == len(layers)-1); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

func (u *unpacking) layer(ctx context.Context, name string, layer v1.Layer, digest v1.Hash, last bool) error {
	contents, err := layer.Uncompressed()
	if err != nil {
		return err
	}
	defer contents.Close()
	file, err := u.cache.scratch()
	if err != nil {
		return err
	}
	defer file.Close()
	sum := sha256.New()
	size, err := copyUpTo(ctx, io.MultiWriter(file, sum), contents, u.bytes, func(n int64) { u.say(fmt.Sprintf("%s: read %d MB", name, n/1e6)) })
	if err != nil {
		return err
	}
	if got := fmt.Sprintf("sha256:%x", sum.Sum(nil)); got != digest.String() {
		return fmt.Errorf("it is damaged: its digest is %s instead of %s", got, digest)
	}
	if err := u.measure(file); err != nil {
		return err
	}
	u.say(fmt.Sprintf("%s: unpacking %.1f MB", name, float64(size)/1e6))
	cmd := ids.Command(unpackName, filepath.Join(u.dir, rootDir), fmt.Sprint(last))
	cmd.Stdin, cmd.ExtraFiles = file, []*os.File{u.lock} // if this process is killed, the lock lasts as long as the child writes
	return errors.Join(ids.Run(cmd), ctx.Err())
}

var errTooLarge = fmt.Errorf("the image has more than %d GiB: make it smaller", maxBytes>>30)

// copyUpTo copies at most "limit" bytes. Every two seconds it reports how many it has copied.
func copyUpTo(ctx context.Context, to io.Writer, from io.Reader, limit int64, report func(int64)) (copied int64, err error) {
	for reported := time.Now(); ctx.Err() == nil; {
		n, err := io.CopyN(to, from, 1<<20)
		switch copied += n; {
		case copied > limit:
			return copied, errTooLarge
		case err == io.EOF: // unwrapped, as io.CopyN returns it; a source that breaks off has another error
			return copied, nil
		case err != nil:
			return copied, err
		case time.Since(reported) > 2*time.Second:
			reported = time.Now()
			report(copied)
		}
	}
	return copied, ctx.Err()
}

// measure charges a layer to the limits. Sparse files count with their holes, which are written as zeros.
func (u *unpacking) measure(layer io.ReadSeeker) error {
	return eachEntry(layer, func(h *tar.Header, _ io.Reader) error {
		if h.Size > u.bytes {
			return errTooLarge
		}
		if u.bytes, u.entries = u.bytes-max(0, h.Size), u.entries-1; u.entries < 0 {
			return fmt.Errorf("the image has more than %d files: make it smaller", maxEntries)
		}
		return nil
	})
}

// eachEntry reads a tar file from its start.
func eachEntry(file io.ReadSeeker, do func(*tar.Header, io.Reader) error) error {
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	for entries := tar.NewReader(file); ; {
		h, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil && !errors.Is(err, tar.ErrInsecurePath) {
			return err
		}
		if err := do(h, entries); err != nil {
			return fmt.Errorf("%.200q: %w", h.Name, err)
		}
	}
}
