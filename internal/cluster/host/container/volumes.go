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

	"whitewater/internal/system"
)

// A host path that a node may write to is copied into its data directory, unless it is larger than this.
const (
	maxCopyBytes   = 256 << 20
	maxCopyEntries = 10_000
)

const sharedMemory = "/dev/shm"

// volume is a mount, and where its first contents come from.
type volume struct {
	mount
	hostPath string  // "": from the image
	onDisk   string  // what a disk calls it; "": no node can write to it, or it is in memory
	overlay  string  // the root of the overlay that has Source; "": none
	outer    *volume // the host path of which Source is a part; nil: none
	inMemory bool    // Source is emptied at each start of the main process

	isAnonymous bool // it has neither a name nor a host path
	isOfHarness bool // Docker would have neither it nor the folders that lead to it
}

// isWritable reports whether the container can change files on a disk through this mount.
func (v volume) isWritable() bool { return v.onDisk != "" && !v.ReadOnly }

// holds reports whether a path of the site is in a volume that a node can change.
func (v volume) holds(source string) bool {
	_, within := below(v.Source, source)
	return within && v.onDisk != ""
}

// overlaps reports whether two such volumes have files in common.
func (v volume) overlaps(other volume) bool {
	return v.onDisk != "" && other.onDisk != "" && (v.holds(other.Source) || other.holds(v.Source))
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
	h.volumes = []volume{{mount: mount{Source: h.Place().Dir, Target: h.Place().Dir}, isOfHarness: true}}
	if c.Shared != "" {
		h.volumes = append(h.volumes, volume{mount: mount{Source: c.Shared, Target: c.Shared}, isOfHarness: true})
	}
	for _, v := range given {
		planned, err := h.planVolume(c, v)
		if err != nil {
			return fmt.Errorf("the volume %s: %w", v.Target, err)
		}
		h.volumes = append(h.volumes, planned)
	}
	for target, text := range c.System.Contents {
		m := mount{Source: filepath.Join(h.site.memory(), "text"+folderFor(target)), Target: path.Clean(target), ReadOnly: true}
		if err := errors.Join(os.WriteFile(m.Source, []byte(text), 0o444), os.Chmod(m.Source, 0o444)); err != nil {
			return fmt.Errorf("the file %s: %w", target, err)
		}
		h.volumes = append(h.volumes, volume{mount: m})
	}
	inMemory := c.System.Tmpfs
	if h.NoProcessIDs && !slices.Contains(inMemory, sharedMemory) && !slices.ContainsFunc(given, func(v system.Volume) bool { return v.Target == sharedMemory }) {
		inMemory = append(slices.Clip(inMemory), sharedMemory)
	}
	for _, target := range inMemory {
		planned, err := h.planTmpfs(path.Clean(target))
		if err != nil {
			return fmt.Errorf("the tmpfs %s: %w", target, err)
		}
		h.volumes = append(h.volumes, planned)
	}
	slices.SortStableFunc(h.volumes, func(a, b volume) int { return cmp.Compare(a.Target, b.Target) })
	h.storage.add(h)
	return nil
}

// folderFor returns a name for a volume that has none. It differs from all names, and from that for any other target.
func folderFor(target string) string {
	return strings.NewReplacer("%", "%25", "_", "%5f", "/", "_").Replace(target)
}

func (h *Host) planVolume(c Config, v system.Volume) (volume, error) {
	keeper, kept := h.Place(), v
	if c.Keeper != nil {
		keeper, kept = c.Keeper(v)
	}
	name := cmp.Or(v.Name, folderFor(kept.Target))
	planned := volume{mount: mount{Source: filepath.Join(keeper.DataDir(), name), Target: v.Target, ReadOnly: v.ReadOnly}, hostPath: v.HostPath}
	if !kept.ReadOnly {
		planned.onDisk = name
	}
	if v.HostPath == "" {
		planned.isAnonymous = v.Name == ""
		return planned, nil
	}
	resolved, err := filepath.EvalSymlinks(v.HostPath)
	if errors.Is(err, fs.ErrNotExist) && (!kept.ReadOnly || c.System.Compose) {
		planned.hostPath = withoutLinks(v.HostPath)
		return planned, nil // it begins empty, as with Docker
	} else if err != nil {
		return planned, err
	}
	planned.hostPath = resolved
	return h.planHostPath(planned)
}

// planHostPath decides where the private copy of an existing host path is.
func (h *Host) planHostPath(v volume) (volume, error) {
	switch info, err := os.Stat(v.hostPath); {
	case err != nil:
		return v, err
	case slices.Contains([]string{"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"}, v.hostPath):
		v.Source, v.onDisk, v.ReadOnly = v.hostPath, "", true // that forbids chmod, but no write
		return v, nil
	case info.Mode().IsRegular():
		return h.planFile(v, info.Mode())
	case !info.IsDir():
		return v, fmt.Errorf("%s is a socket or a device, of which there can be no private copy: remove the volume", v.hostPath)
	}
	if first, ok := h.storage.find(v, func(*Host, volume) bool { return true }); ok {
		if first.Source == first.overlay && first.isWritable() && h.user.User != 0 { // the first may be root, or only read
			return first, h.asUser(first.Source, nil)
		}
		return first, nil
	}
	if v.onDisk != "" && h.canCopy(v.hostPath) {
		return v, nil
	}
	source, err := h.site.overlay(folderFor(v.Target), v.hostPath)
	if err != nil {
		return v, err
	}
	v.Source, v.overlay = source, source
	return v, h.give(v.Source, h.user.User, h.user.Group)
}

// planFile is planHostPath for a single file. A copy has one owner, so two ordinary users share it only if its mode lets both use it.
func (h *Host) planFile(v volume, mode fs.FileMode) (volume, error) {
	fits := func(other *Host, first volume) bool {
		return other.user.User == h.user.User || min(other.user.User, h.user.User) == 0 ||
			mode&0o004 != 0 && (v.ReadOnly || first.ReadOnly || mode&0o002 != 0)
	}
	if first, ok := h.storage.find(v, fits); ok {
		return first, nil
	}
	if v.onDisk != "" && h.canCopy(v.hostPath) {
		v.onDisk = folderFor(v.Target)
		v.Source = filepath.Join(h.Place().DataDir(), v.onDisk)
		return v, nil
	}
	dir := h.site.dir
	if h.canCopy(v.hostPath) { // it may be a secret, which must not stay in the run's folder
		dir = h.site.memory()
	}
	v.Source = filepath.Join(dir, "copy"+folderFor(v.Target))
	return v, copyTree(v.hostPath, v.Source, h.asUser)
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
	h.storage.mu.Lock()
	defer h.storage.mu.Unlock()
	return h.fillLocked(v)
}

func (h *Host) fillLocked(v volume) error {
	if v.outer != nil {
		return h.fillNestedLocked(v)
	}
	if _, err := os.Lstat(v.Source); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := makeFolders(filepath.Dir(v.Source)); err != nil {
		return err
	}
	asUser := h.storage.ownerLocked(h, v).asUser
	from, owner := v.hostPath, asUser
	if from == "" {
		from, owner = h.storage.originLocked(h, v), h.asBefore
	}
	switch info, err := os.Stat(from); {
	case v.inMemory:
		return h.makeTmpfs(v)
	case from == endless:
		return errEndless
	case errors.Is(err, fs.ErrNotExist):
		return errors.Join(makeFolders(v.Source), asUser(v.Source, nil))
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
