package image

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/system"
)

// engine is a program that keeps images.
type engine string

const (
	buildah engine = "buildah"
	podman  engine = "podman"
	docker  engine = "docker"
)

// inspectTime is how long an engine may take to say whether it has an image.
const inspectTime = 20 * time.Second

// Builder returns the program that would build an image; "" if none is installed.
func Builder() string {
	for _, e := range []engine{buildah, podman, docker} {
		if _, err := exec.LookPath(string(e)); err == nil {
			return string(e)
		}
	}
	return ""
}

// command returns a command that may clean up when it is interrupted.
func (e engine) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, string(e), args...)
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, 5*time.Second
	return cmd
}

// idOf returns the engine's id of an image; "" if the engine is not installed, does not run, or lacks the image.
func (e engine) idOf(ctx context.Context, name string) string {
	ctx, cancel := context.WithTimeout(ctx, inspectTime)
	defer cancel()
	id, err := e.command(ctx, "image", "inspect", "--format", "{{.Id}}", "--", name).Output()
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(id))
}

// fromEngine returns the image that an engine has under its own id, which need not be the id in the cache.
func (f *fetcher) fromEngine(ctx context.Context, e engine, id string, say func(string)) (Image, error) {
	id = strings.TrimPrefix(id, "sha256:")
	key := string(e) + " " + id
	if img, ok := f.cache.recall(key); ok {
		return img, nil
	}
	say("reading it from " + string(e))
	archive, err := f.cache.scratch()
	if err != nil {
		return Image{}, err
	}
	defer archive.Close()
	cmd := e.command(ctx, "save", id)
	if e == buildah {
		cmd = e.command(ctx, "push", "--quiet", id, "docker-archive:/dev/stdout")
	}
	var said strings.Builder
	cmd.Stdout, cmd.Stderr = struct{ io.Writer }{archive}, &said // through a pipe: buildah refuses a file that it cannot name
	if err := cmd.Run(); err != nil {
		return Image{}, fmt.Errorf("%s: %w: %s", strings.Join(cmd.Args, " "), err, strings.TrimSpace(said.String()))
	}
	all, err := listArchive(archive)
	if err != nil || len(all) != 1 {
		return Image{}, errors.Join(fmt.Errorf("%s has not written one image", strings.Join(cmd.Args, " ")), err)
	}
	img, err := f.add(ctx, all[0], say)
	if err != nil {
		return Image{}, err
	}
	return img, f.cache.remember(key, img)
}

// build builds an image in a folder, and gives it a name unless that is "". The builder's own cache makes this fast the second time.
func (f *fetcher) build(ctx context.Context, dir, name string, b system.Build, say func(string)) (Image, error) {
	e := engine(Builder())
	if e == "" {
		return Image{}, errors.New("none of buildah, podman and docker is installed: run apt-get install buildah, or bring the image with --load")
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return Image{}, fmt.Errorf("there is no folder %s: correct the context under build", dir)
	}
	work, err := os.MkdirTemp("", "whitewater-")
	if err != nil {
		return Image{}, err
	}
	defer os.RemoveAll(work)
	say("building it with " + string(e))
	cmd := e.command(ctx, e.buildArguments(dir, name, filepath.Join(work, "id"), b)...)
	cmd.Stdout, cmd.Stderr = f.out, f.out
	if err := cmd.Run(); err != nil {
		return Image{}, fmt.Errorf("%s build: %w: its output says why", e, err)
	}
	id, err := os.ReadFile(filepath.Join(work, "id"))
	if err != nil {
		return Image{}, fmt.Errorf("%s build has made no image: %w", e, err)
	}
	img, err := f.fromEngine(ctx, e, strings.TrimSpace(string(id)), say)
	if err != nil {
		return Image{}, err
	}
	return img, f.cache.remember(builtKey(string(id)), img)
}

// builtKey is the name under which the cache knows that the harness has built the image with an engine's id.
func builtKey(id string) string {
	return "built " + strings.TrimPrefix(strings.TrimSpace(id), "sha256:")
}

func (e engine) buildArguments(dir, name, idFile string, b system.Build) []string {
	args := []string{"build", "--iidfile", idFile}
	if e != docker {
		args = append(args, "--layers", "--format", "docker") // the OCI format has no HEALTHCHECK
	}
	if b.Dockerfile != "" && !filepath.IsAbs(b.Dockerfile) {
		b.Dockerfile = filepath.Join(dir, b.Dockerfile)
	}
	for _, arg := range system.Variables(b.Args) {
		args = append(args, "--build-arg", arg)
	}
	for option := range slices.Chunk([]string{"--file", b.Dockerfile, "--target", b.Target, "--tag", name}, 2) {
		if option[1] != "" {
			args = append(args, option...)
		}
	}
	return append(args, dir)
}
