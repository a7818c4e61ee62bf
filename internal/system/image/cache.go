package image

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/base/ids"
)

// CacheVariable names another folder for the cache than the user's usual one.
const CacheVariable = "WHITEWATER_CACHE"

// The entries of a cache, and of an image's folder in it.
const (
	usersLock    = "lock" // shared by all who use the cache
	unpackedDir  = "unpacked"
	namesDir     = "names"
	configFile   = "config.json"
	rootDir      = "root"
	unfinishedOf = ".unfinished"
)

// Cache holds unpacked images. While it is open, no process can empty it.
type Cache struct {
	dir  string
	lock *os.File
}

// Image is an image in the cache.
type Image struct {
	ID     string // the digest of its configuration
	Digest string // that of its manifest; "" unless it has come from a registry
	Root   string // the folder with its files, which must not be changed
	Config v1.Config

	startInterval time.Duration // of its health check; v1.Config lacks it
}

// CacheDir returns the folder of the user's cache.
func CacheDir() (string, error) {
	if dir := os.Getenv(CacheVariable); dir != "" {
		return filepath.Abs(filepath.Join(dir, "images"))
	}
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find the cache of images: %w: name a folder in %s", err, CacheVariable)
	}
	return filepath.Join(dir, "whitewater", "images"), nil
}

// Open opens the cache in a folder, which need not exist. Other users cannot enter it, because images have set-uid programs.
func Open(ctx context.Context, dir string) (*Cache, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the cache of images: %w: name another folder in %s", err, CacheVariable)
	}
	lock, err := await(ctx, filepath.Join(dir, usersLock), syscall.LOCK_SH, func() {})
	if err != nil {
		return nil, err
	}
	return &Cache{dir, lock}, nil
}

// Close must be called only when no image is used any more.
func (c *Cache) Close() error { return c.lock.Close() }

// Clear removes all images from the cache in a folder, and returns how many there were.
func Clear(dir string) (images int, err error) {
	lock, err := tryLock(filepath.Join(dir, usersLock), syscall.LOCK_EX)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return 0, nil
	case errors.Is(err, syscall.EWOULDBLOCK):
		return 0, fmt.Errorf("a run or a hunt uses the images in %s: wait for its end", dir)
	case err != nil:
		return 0, err
	}
	defer lock.Close()
	// After an interruption, no image may be left with a part of its files.
	unpacked, doomed := filepath.Join(dir, unpackedDir), filepath.Join(dir, unpackedDir+unfinishedOf)
	if err := errors.Join(ids.RemoveAll(doomed), os.MkdirAll(unpacked, 0o700)); err != nil {
		return 0, err
	}
	entries, err := os.ReadDir(unpacked)
	for _, e := range entries {
		if filepath.Ext(e.Name()) == "" {
			images++
		}
	}
	return images, errors.Join(err, os.Rename(unpacked, doomed), ids.RemoveAll(doomed), os.RemoveAll(filepath.Join(dir, namesDir)))
}

func tryLock(path string, how int) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(file.Fd()), how|syscall.LOCK_NB); err != nil {
		return nil, errors.Join(fmt.Errorf("lock %s: %w", path, err), file.Close())
	}
	return file, nil
}

// await locks a file. It calls "waiting" once if another process has the lock.
func await(ctx context.Context, path string, how int, waiting func()) (*os.File, error) {
	for first := true; ; first = false {
		file, err := tryLock(path, how)
		if !errors.Is(err, syscall.EWOULDBLOCK) {
			return file, err
		}
		if first {
			waiting()
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(50 * time.Millisecond): // a blocking flock could not be interrupted
		}
	}
}

// folder returns where an image is. The owners of its files are right only for one mapping of ids.
func (c *Cache) folder(id v1.Hash) string {
	return filepath.Join(c.dir, unpackedDir, id.Hex+"-"+ids.Name())
}

// Image returns the image with an id. The error wraps [fs.ErrNotExist] if the cache lacks it.
func (c *Cache) Image(id string) (Image, error) {
	hash, err := v1.NewHash(id)
	if err != nil {
		return Image{}, fmt.Errorf("the id of an image: %w", err)
	}
	text, err := os.ReadFile(filepath.Join(c.folder(hash), configFile))
	if err != nil {
		return Image{}, fmt.Errorf("look for the image %s in the cache: %w", id, err)
	}
	config, err := v1.ParseConfigFile(bytes.NewReader(text))
	if err != nil {
		return Image{}, fmt.Errorf("the cache is damaged (%w): run harness images clear", err)
	}
	return Image{ID: id, Root: filepath.Join(c.folder(hash), rootDir), Config: config.Config, startInterval: startIntervalIn(text)}, nil
}

// startIntervalIn reads the configuration of an image. It returns 0 if that has no usable value.
func startIntervalIn(text []byte) time.Duration {
	var file struct {
		Config struct {
			Healthcheck struct{ StartInterval time.Duration }
		}
	}
	_ = json.Unmarshal(text, &file) // the field stays 0
	return max(0, file.Config.Healthcheck.StartInterval)
}

// Find returns an image of the user's cache. Whoever has pinned it must still have the cache open.
func Find(id string) (Image, error) {
	dir, err := CacheDir()
	if err != nil {
		return Image{}, err
	}
	return (&Cache{dir: dir}).Image(id)
}

// known is what the cache remembers under a name.
type known struct{ ID, Digest string }

func (c *Cache) nameFile(name string) string {
	return filepath.Join(c.dir, namesDir, fmt.Sprintf("%x", sha256.Sum256([]byte(name))))
}

// recall returns the image that was last remembered under a name, if it is still there.
func (c *Cache) recall(name string) (Image, bool) {
	var k known
	if text, err := os.ReadFile(c.nameFile(name)); err != nil || json.Unmarshal(text, &k) != nil {
		return Image{}, false
	}
	img, err := c.Image(k.ID)
	img.Digest = k.Digest
	return img, err == nil
}

func (c *Cache) remember(name string, img Image) error {
	dir := filepath.Join(c.dir, namesDir)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	file, err := os.CreateTemp(dir, "")
	if err != nil {
		return err
	}
	if err := errors.Join(json.NewEncoder(file).Encode(known{img.ID, img.Digest}), file.Close()); err != nil {
		return err
	}
	return os.Rename(file.Name(), c.nameFile(name))
}

// scratch returns a file without a name, which no interruption can leave behind. It is in the cache, because /tmp may be in memory.
func (c *Cache) scratch() (*os.File, error) {
	file, err := os.CreateTemp(c.dir, "scratch-")
	if err != nil {
		return nil, err
	}
	return file, os.Remove(file.Name())
}
