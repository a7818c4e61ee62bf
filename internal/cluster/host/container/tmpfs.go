package container

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"

	"whitewater/internal/system"
)

// planTmpfs decides where a folder in memory is. With a size, it is alone in a file system.
func (h *Host) planTmpfs(target string) (volume, error) {
	point := filepath.Join(h.site.memory(), folderFor(target))
	v := volume{mount: mount{Source: point, Target: target}, inMemory: true}
	o, err := system.ParseTmpfsOptions(h.System.TmpfsOptions[target])
	if err != nil || o.Size == "" {
		return v, err
	}
	if err := errors.Join(os.MkdirAll(point, 0o755), mountMemory(point, "size="+o.Size)); err != nil {
		return v, err
	}
	h.site.points, v.Source = append(h.site.points, point), filepath.Join(point, "files")
	return v, nil
}

// makeTmpfs makes the empty folder, with its owner and its mode.
func (h *Host) makeTmpfs(v volume) error {
	o, err := system.ParseTmpfsOptions(h.System.TmpfsOptions[v.Target])
	return errors.Join(err, os.Mkdir(v.Source, 0o700), h.give(v.Source, o.User, o.Group), os.NewSyscallError("chmod", syscall.Chmod(v.Source, o.Mode)))
}
