package container

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"syscall"
)

// makeWay makes the missing folders of a path of the site, which leads to a folder of the run. Under Docker they would not exist, and
// whoever can write to the folder above could make them. So each is as writable as that one.
func (h *Host) makeWay(dir string) error {
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return nil // the mount says what else is wrong
	}
	if err := h.makeWay(path.Dir(dir)); err != nil {
		return err
	}
	above, err := os.Stat(path.Dir(dir))
	if err != nil {
		return err
	}
	owner := above.Sys().(*syscall.Stat_t)
	user, group := int(owner.Uid), int(owner.Gid)
	if isPublic := above.Mode()&0o002 != 0; isPublic {
		user, group = h.user.User, h.user.Group
	}
	return errors.Join(os.MkdirAll(dir, 0o755), h.give(dir, user, group), os.Chmod(dir, above.Mode()|0o755))
}
