package container

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"whitewater/pkg/harness/system"
)

// A host path that a node may write to is copied into its data directory, unless it is larger than this.
const (
	maxCopyBytes   = 256 << 20
	maxCopyEntries = 10_000
)

// volume is a mount, and where its first contents come from.
type volume struct {
	mount
	hostPath string // "": from the image
	inData   bool   // Source is in a data directory, and is filled again after a wipe
	inMemory bool   // Source is emptied at each start of the main process
}

// planVolumes decides where the volumes of the keys and of the image are, outer ones first. It mounts what they need in the site.
func (h *Host) planVolumes(c Config) error {
	given := c.System.VolumesOf(c.System.Container)
	for target := range c.Image.Config.Volumes {
		target = path.Join("/", target)
		covered := slices.ContainsFunc(c.System.Tmpfs, func(t string) bool { return path.Clean(t) == target })
		if !covered && !slices.ContainsFunc(given, func(v system.Volume) bool { return v.Target == target }) {
			given = append(given, system.Volume{Target: target})
		}
	}
	h.volumes = []volume{{mount: mount{Source: h.Place().Dir, Target: h.Place().Dir}}}
	if c.Shared != "" {
		h.volumes = append(h.volumes, volume{mount: mount{Source: c.Shared, Target: c.Shared}})
	}
	for _, v := range given {
		planned, err := h.planVolume(c, v)
		if err != nil {
			return fmt.Errorf("the volume %s: %w", v.Target, err)
		}
		h.volumes = append(h.volumes, planned)
	}
	for _, target := range c.System.Tmpfs {
		target = path.Clean(target)
		h.volumes = append(h.volumes, volume{mount: mount{Source: filepath.Join(h.site.memory(), folderFor(target)), Target: target}, inMemory: true})
	}
	slices.SortStableFunc(h.volumes, func(a, b volume) int { return cmp.Compare(a.Target, b.Target) })
	return nil
}

// folderFor returns a name for a volume that has none. It differs from all names, and from that for any other target.
func folderFor(target string) string {
	return strings.NewReplacer("%", "%25", "_", "%5f", "/", "_").Replace(target)
}

func (h *Host) planVolume(c Config, v system.Volume) (volume, error) {
	planned := volume{mount: mount{Target: v.Target, ReadOnly: v.ReadOnly}, hostPath: v.HostPath, inData: true}
	keeper, kept := h.Place(), v
	if info, err := os.Stat(v.HostPath); c.Keeper != nil && (err != nil || info.IsDir()) { // a single file is not shared
		keeper, kept = c.Keeper(v)
	}
	planned.Source = filepath.Join(keeper.DataDir(), cmp.Or(v.Name, folderFor(kept.Target)))
	if v.HostPath == "" {
		return planned, nil
	}
	real, err := filepath.EvalSymlinks(v.HostPath)
	if errors.Is(err, fs.ErrNotExist) && (!kept.ReadOnly || c.System.Compose) {
		return planned, nil // it begins empty, as with Docker
	} else if err != nil {
		return planned, err
	}
	planned.hostPath = real
	switch info, err := os.Stat(real); {
	case err != nil:
		return planned, err
	case !info.IsDir() && !info.Mode().IsRegular():
		return planned, fmt.Errorf("%s is a socket or a device, of which there can be no private copy: remove the volume", v.HostPath)
	case !kept.ReadOnly && h.canCopy(real):
		return planned, nil
	case !info.IsDir():
		planned.Source, planned.inData = filepath.Join(h.site.dir, "copy"+folderFor(v.Target)), false
		return planned, copyTree(real, planned.Source, h.asUser)
	}
	planned.inData = false
	if planned.Source, err = h.site.overlay(folderFor(v.Target), real); err != nil {
		return planned, err
	}
	return planned, h.give(planned.Source, h.user.User, h.user.Group)
}

// canCopy reports whether a host path is small, and does not hold the folder of the run.
func (h *Host) canCopy(hostPath string) bool {
	if _, holdsRun := below(hostPath, h.site.dir); holdsRun {
		return false
	}
	var bytes, entries int64
	return filepath.Walk(hostPath, func(_ string, info fs.FileInfo, err error) error {
		if err != nil {
			return nil // the copy reports it
		}
		if bytes, entries = bytes+info.Size(), entries+1; bytes > maxCopyBytes || entries > maxCopyEntries {
			return errors.New("too large")
		}
		return nil
	}) == nil
}

// fill gives a volume its first contents, unless it has them. They count as durable, because no disk has seen them written.
func (h *Host) fill(v volume, main bool) error {
	if v.inMemory && main {
		if err := os.RemoveAll(v.Source); err != nil {
			return err
		}
	}
	h.filling.Lock()
	defer h.filling.Unlock()
	if _, err := os.Lstat(v.Source); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := makeFolders(filepath.Dir(v.Source)); err != nil {
		return err
	}
	from, owner := v.hostPath, h.asUser
	if from == "" {
		from, owner = view{{Source: h.image.Root}}.file(v.Target), h.asBefore
	}
	switch info, err := os.Stat(from); {
	case v.inMemory:
		return errors.Join(os.Mkdir(v.Source, 0o700), os.Chmod(v.Source, 0o777|fs.ModeSticky))
	case errors.Is(err, fs.ErrNotExist):
		return errors.Join(makeFolders(v.Source), h.give(v.Source, h.user.User, h.user.Group))
	case err == nil && v.hostPath == "" && !info.IsDir():
		return errors.New("the image has a file there: mount a host path, or choose a folder")
	}
	return copyTree(from, v.Source, owner)
}

// asUser and asBefore give a copy its owner: the container's user, or that of the original.
func (h *Host) asUser(name string, _ fs.FileInfo) error {
	return h.give(name, h.user.User, h.user.Group)
}

func (h *Host) asBefore(name string, original fs.FileInfo) error {
	st := original.Sys().(*syscall.Stat_t)
	return h.give(name, int(st.Uid), int(st.Gid))
}

// give changes the owner of a file. With one id, all files are the user's already.
func (h *Host) give(name string, user, group int) error {
	if h.oneID {
		return nil
	}
	if err := os.Lchown(name, user, group); !errors.Is(err, syscall.EINVAL) {
		return err
	}
	return fmt.Errorf("the ids %d:%d are beyond your range in /etc/subuid and /etc/subgid: enlarge it, or choose another user", user, group)
}

// copyTree copies files, folders and links, and leaves out sockets and devices.
func copyTree(from, to string, setOwner func(name string, original fs.FileInfo) error) error {
	return filepath.Walk(from, func(name string, info fs.FileInfo, err error) error {
		copied := to + strings.TrimPrefix(name, from)
		switch {
		case err != nil:
			return err
		case info.Mode()&fs.ModeSymlink != 0:
			target, err := os.Readlink(name)
			return errors.Join(err, os.Symlink(target, copied), setOwner(copied, info))
		case info.IsDir():
			err = os.Mkdir(copied, 0o700)
		case info.Mode().IsRegular():
			err = copyFile(name, copied)
		default:
			return nil
		}
		if err != nil {
			return err
		}
		return errors.Join(setOwner(copied, info), os.Chmod(copied, info.Mode()&^fs.ModeSetuid), os.Chtimes(copied, info.ModTime(), info.ModTime()))
	})
}

func copyFile(from, to string) error {
	original, err := os.Open(from)
	if err != nil {
		return err
	}
	defer original.Close()
	copied, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(copied, original)
	return errors.Join(err, copied.Close())
}
