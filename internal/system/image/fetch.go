package image

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/system"
)

// fetcher brings the images of one system into a cache.
type fetcher struct {
	cache  *Cache
	out    io.Writer
	loaded []stored
	files  []*os.File // the open archives
}

// Pin brings the images of a system into the cache, and notes in the system what each name stands for. "load" are archives and OCI folders,
// which are looked at first. "out" gets the progress.
func (c *Cache) Pin(ctx context.Context, s *system.System, load []string, out io.Writer) error {
	f := &fetcher{cache: c, out: out}
	defer func() {
		for _, file := range f.files {
			_ = file.Close() // nothing in it is needed any more
		}
	}()
	for _, file := range load {
		all, err := f.load(ctx, file)
		if err != nil {
			return fmt.Errorf("--load %s: %w", file, err)
		}
		f.loaded = append(f.loaded, all...)
	}
	// Builds come first, because a role may use the name that another gives to what it builds.
	all, found := s.Images(), map[string]Image{}
	for _, keys := range slices.Concat(having(all, true), having(all, false)) {
		img, ok := found[keys.Image]
		if !ok || keys.Build != nil {
			var err error
			if img, err = f.fetch(ctx, s, *keys, len(all) == 1); err != nil {
				return fmt.Errorf("the image %s: %w", keys.ImageName(), err)
			}
		}
		found[keys.Image], keys.Pinned = img, img.pinned()
	}
	return nil
}

// having returns the keys that have a build, or those that have none.
func having(all []*system.Container, build bool) []*system.Container {
	return slices.DeleteFunc(slices.Clone(all), func(keys *system.Container) bool { return (keys.Build != nil) != build })
}

func (img Image) pinned() *system.Pinned {
	c := img.Config
	p := &system.Pinned{ID: img.ID, Digest: img.Digest, Entrypoint: c.Entrypoint, Command: c.Cmd, StopSignal: c.StopSignal}
	p.Volumes = slices.Sorted(maps.Keys(c.Volumes))
	for _, port := range slices.Sorted(maps.Keys(c.ExposedPorts)) {
		if number, err := strconv.ParseUint(strings.TrimSuffix(port, "/tcp"), 10, 16); err == nil {
			p.Ports = append(p.Ports, int(number))
		}
	}
	if h := c.Healthcheck; h != nil {
		p.Healthcheck = &system.Healthcheck{
			Test: h.Test, Interval: yamlfile.Duration(max(0, h.Interval)), Timeout: yamlfile.Duration(max(0, h.Timeout)),
			StartPeriod: yamlfile.Duration(max(0, h.StartPeriod)), StartInterval: yamlfile.Duration(img.startInterval), Retries: max(0, h.Retries),
		}
	}
	return p
}

// fetch tries the sources in turn. The only image of a system may also come from an archive whose only image has no name.
func (f *fetcher) fetch(ctx context.Context, s *system.System, keys system.Container, only bool) (Image, error) {
	say := func(text string) { fmt.Fprintf(f.out, "image %s: %s\n", keys.ImageName(), text) }
	if only && len(f.loaded) == 1 && len(f.loaded[0].names) == 0 {
		return f.add(ctx, f.loaded[0], say)
	}
	var ref name.Reference
	if keys.Image != "" {
		var err error
		if ref, err = name.ParseReference(keys.Image); err != nil {
			return Image{}, errors.New("this is no name of an image: write one in lower case, such as postgres:17")
		}
		if at := slices.IndexFunc(f.loaded, func(one stored) bool { return one.is(ref) }); at >= 0 {
			img, err := f.add(ctx, f.loaded[at], say)
			if err != nil {
				return Image{}, err
			}
			return img, f.cache.remember(ref.Name(), img)
		}
	}
	if one, ok := f.byTagAlone(keys.Image); ok {
		say("taken from --load by its tag, because an archive of docker save does not show the digest")
		return f.add(ctx, one, say)
	}
	if len(f.loaded) > 0 {
		say("--load does not have it, only " + f.loadedNames())
	}
	if keys.Build != nil {
		if e, id := f.existing(ctx, keys); id != "" {
			say("not built, because " + string(e) + " has it; pull_policy: build builds it each time")
			return f.fromEngine(ctx, e, id, say)
		}
		return f.build(ctx, s.HostPath(keys.Build.Context), keys.Image, *keys.Build, say)
	}
	if keys.PullPolicy == system.PullAlways {
		return f.pull(ctx, ref, say)
	}
	for _, e := range []engine{docker, podman} {
		if id := e.idOf(ctx, keys.Image); id != "" {
			return f.fromEngine(ctx, e, id, say)
		}
	}
	if img, ok := f.cache.recall(ref.Name()); ok {
		return img, nil
	}
	if keys.PullPolicy == system.PullNever {
		return Image{}, errors.New("neither Docker, Podman nor the cache has it, and pull_policy is never: bring it with --load")
	}
	return f.pull(ctx, ref, say)
}

// byTagAlone looks for name:tag@digest among the loaded images whose digest is not known.
func (f *fetcher) byTagAlone(image string) (stored, bool) {
	tag, _, _ := strings.Cut(image, "@")
	ref, err := name.NewTag(tag)
	for _, one := range f.loaded {
		if err == nil && one.digest == "" && one.is(ref) {
			return one, true
		}
	}
	return stored{}, false
}

// existing returns the image that makes a build needless, if an engine has one. What the harness has built may be out of date.
func (f *fetcher) existing(ctx context.Context, keys system.Container) (_ engine, id string) {
	if !keys.Build.IfMissing || keys.Image == "" {
		return "", ""
	}
	for _, e := range []engine{docker, podman} {
		id := e.idOf(ctx, keys.Image)
		if _, ours := f.cache.recall(builtKey(id)); id != "" && !ours {
			return e, id
		}
	}
	return "", ""
}

func (f *fetcher) loadedNames() string {
	var names []string
	for _, one := range f.loaded {
		names = append(names, fmt.Sprintf("%.200q", append(one.names, "an image without a name")[0]))
	}
	return strings.Join(names, ", ")
}

func (f *fetcher) add(ctx context.Context, one stored, say func(string)) (Image, error) {
	source, err := one.open()
	if err != nil {
		return Image{}, err
	}
	return f.cache.Add(ctx, source, say)
}

// pull reads an image from its registry, with the credentials of docker login or podman login.
func (f *fetcher) pull(ctx context.Context, ref name.Reference, say func(string)) (Image, error) {
	say("asking " + ref.Context().RegistryStr())
	found, err := remote.Get(ref, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain))
	if err != nil {
		return Image{}, fmt.Errorf("%w: check the name, log in with docker login or podman login, or bring the image with --load", err)
	}
	img, err := f.add(ctx, stored{open: func() (v1.Image, error) {
		if !found.MediaType.IsIndex() {
			return checked(found.Image())
		}
		index, err := found.ImageIndex()
		if err != nil {
			return nil, err
		}
		return forThisMachine(index)
	}}, say)
	if img.Digest = found.Digest.String(); err != nil {
		return Image{}, err
	}
	return img, f.cache.remember(ref.Name(), img)
}
