package container

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/cluster/host/local"
	"whitewater/internal/system"
	"whitewater/internal/system/image"
)

// look returns the files that the next command will see, without changing any. A volume that is not filled yet shows what it will get.
func (h *Host) look() view {
	v := view{h.root}
	for _, one := range h.volumes {
		m := one.mount
		if _, err := os.Lstat(m.Source); err != nil && one.hostPath == "" {
			continue
		} else if err != nil {
			m.Source = one.hostPath
		}
		m.Target = v.resolve(m.Target)
		v = append(v, m)
	}
	return v
}

// File returns where the harness finds a file of the container.
func (h *Host) File(name string) string {
	if _, inOwn := below(h.Place().Dir, name); inOwn || !path.IsAbs(name) {
		return name
	}
	return h.look().file(name)
}

// Find looks for a name without a slash in the container's PATH.
func (h *Host) Find(name string) (string, error) {
	found, err := h.look().find(h.System.Here(name), h.path, h.dir)
	if err != nil && h.System.Install != "" {
		return "", fmt.Errorf("%w, or run %s", err, h.System.Install)
	}
	return found, err
}

// find returns the absolute path of a program. "folders" is the variable PATH, and "dir" the working folder.
func (v view) find(name, folders, dir string) (string, error) {
	candidates := []string{name}
	if !strings.Contains(name, "/") {
		candidates = nil
		for folder := range strings.SplitSeq(folders, ":") {
			candidates = append(candidates, path.Join(folder, name))
		}
	}
	for _, candidate := range candidates {
		if !path.IsAbs(candidate) {
			candidate = path.Join(dir, candidate)
		}
		if info, err := os.Stat(v.file(candidate)); err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0 {
			return candidate, nil
		}
	}
	if name == "" {
		return "", errors.New("the image has no command: write one under command")
	}
	return "", fmt.Errorf("%w %s: correct the name, or mount the program under volumes", ErrNoProgram, name)
}

// ErrNoProgram means that a program is neither in an image nor in its mounts.
var ErrNoProgram = errors.New("the image has no program")

// folders returns the folders of the container that a system's path names. Of those that one pattern matches, the highest version comes first.
func (h *Host) folders(s *system.System) (all []string) {
	for _, pattern := range s.Path {
		found := h.look().glob(s.Here(pattern))
		slices.SortStableFunc(found, local.HighestFirst)
		all = append(all, found...)
	}
	return all
}

// glob returns the paths that match an absolute pattern.
func (v view) glob(pattern string) (found []string) {
	if pattern = path.Clean(pattern); !strings.ContainsAny(pattern, "*?[") {
		if _, err := os.Stat(v.file(pattern)); err != nil {
			return nil
		}
		return []string{pattern}
	}
	for _, dir := range v.glob(path.Dir(pattern)) {
		entries, _ := os.ReadDir(v.file(dir)) // a file has none
		for _, e := range entries {
			if ok, _ := filepath.Match(path.Base(pattern), e.Name()); ok { // package system has validated the pattern
				found = append(found, path.Join(dir, e.Name()))
			}
		}
	}
	return found
}

// pathOf returns the variable PATH of an image, or Docker's default.
func pathOf(img image.Image) string {
	for _, variable := range slices.Backward(img.Config.Env) {
		if own, ok := strings.CutPrefix(variable, "PATH="); ok {
			return own
		}
	}
	return "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
}
