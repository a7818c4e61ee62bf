package local

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

const ordinaryName = "nobody"

// asOrdinaryUser changes cmd, whose SysProcAttr must be set, so that it does not run as root. dir is the folder that it must own.
//
// The command gets a user namespace in which the caller's id appears as that of nobody, so no file changes its owner. Where that is
// forbidden, it really runs as nobody, who is given the folder.
func asOrdinaryUser(cmd *exec.Cmd, dir string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	u, err := user.Lookup(ordinaryName)
	if err != nil {
		return fmt.Errorf("%w: add that user", err)
	}
	uid, uidErr := strconv.Atoi(u.Uid)
	gid, gidErr := strconv.Atoi(u.Gid)
	if err := errors.Join(uidErr, gidErr); err != nil {
		return fmt.Errorf("the ids of %s: %w", ordinaryName, err)
	}
	cmd.Env = slices.Concat(cmd.Env, []string{"USER=" + ordinaryName, "LOGNAME=" + ordinaryName, "HOME=" + dir})
	disguise := func(a *syscall.SysProcAttr) {
		// With Cloneflags the parent would write the maps, to a /proc in which the child has another id.
		a.Unshareflags |= unix.CLONE_NEWUSER
		a.UidMappings = []syscall.SysProcIDMap{{ContainerID: uid, HostID: os.Geteuid(), Size: 1}}
		a.GidMappings = []syscall.SysProcIDMap{{ContainerID: gid, HostID: os.Getegid(), Size: 1}}
	}
	if canEnter(dir, disguise) == nil {
		disguise(cmd.SysProcAttr)
		return nil
	}
	become := func(a *syscall.SysProcAttr) { a.Credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)} }
	if err = give(dir, uid, gid); err == nil {
		err = canEnter(dir, become)
	}
	if err != nil {
		return fmt.Errorf("user namespaces are forbidden, and %s cannot work in %s (%w): "+
			"run the harness as another user than root, or choose a folder below /tmp with --out", ordinaryName, dir, err)
	}
	become(cmd.SysProcAttr)
	return nil
}

// canEnter tries whether a process with these attributes can start in a folder.
func canEnter(dir string, set func(*syscall.SysProcAttr)) error {
	cmd := exec.Command("/bin/sh", "-c", ":")
	cmd.Dir, cmd.SysProcAttr = dir, &syscall.SysProcAttr{}
	set(cmd.SysProcAttr)
	return cmd.Run()
}

// give changes the owner of everything in a folder. It follows no link out of the folder, which the new owner may have made.
func give(dir string, uid, gid int) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	return fs.WalkDir(root.FS(), ".", func(path string, _ fs.DirEntry, err error) error {
		if err == nil {
			err = root.Lchown(filepath.FromSlash(path), uid, gid)
		}
		if errors.Is(err, fs.ErrNotExist) { // another process of the node has removed it
			return nil
		}
		return err
	})
}

// ProbeOrdinaryUser returns why the harness cannot look into a node that must not run as root; nil if it can.
func ProbeOrdinaryUser() (err error) {
	dir, err := os.MkdirTemp("", "whitewater-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	cmd := exec.Command("/bin/sh", "-c", "echo; read -r line; :")
	cmd.Dir, cmd.SysProcAttr = dir, &syscall.SysProcAttr{}
	if err := asOrdinaryUser(cmd, dir); err != nil {
		return err
	}
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := errors.Join(inErr, outErr, cmd.Start()); err != nil {
		return err
	}
	if _, err = out.Read(make([]byte, 1)); err == nil {
		_, err = os.Readlink(fmt.Sprintf("/proc/%d/fd/0", cmd.Process.Pid))
	}
	return errors.Join(err, in.Close(), cmd.Wait())
}
