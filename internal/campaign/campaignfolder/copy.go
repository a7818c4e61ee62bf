package campaignfolder

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/sys/unix"
)

// copyTree is os.CopyFS, except that it skips the sockets and pipes that nodes leave among their data, and the paths that the caller leaves out.
func copyTree(to, from string, isLeftOut func(path string) bool) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, e fs.DirEntry, err error) error {
		source, path := filepath.Join(from, name), filepath.Join(to, name)
		switch {
		case err != nil:
			return err
		case isLeftOut(source) && e.IsDir():
			return fs.SkipDir
		case isLeftOut(source):
			return nil
		case e.IsDir():
			return os.MkdirAll(path, 0o755)
		case e.Type().IsRegular():
			return copyFile(path, source)
		case e.Type() == fs.ModeSymlink:
			link, err := os.Readlink(source)
			if err != nil {
				return err
			}
			return os.Symlink(link, path)
		}
		return nil
	})
}

func copyFile(to, from string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	info, err := source.Stat()
	if err != nil {
		return err
	}
	file, err := os.OpenFile(to, os.O_WRONLY|os.O_CREATE|os.O_EXCL, info.Mode().Perm())
	if err != nil {
		return err
	}
	return errors.Join(copyData(file, source), file.Truncate(info.Size()), file.Close())
}

// copyData writes only the blocks that are not all zeros, so that a sparse file stays sparse.
func copyData(to, from *os.File) error {
	const block = 4096
	buffer, zeros := make([]byte, 64*block), make([]byte, block)
	for at := int64(0); ; {
		if data, err := from.Seek(at, unix.SEEK_DATA); errors.Is(err, unix.ENXIO) { // only a hole is left
			return nil
		} else if err == nil { // otherwise the file system does not tell, and the holes are read
			at = data
		}
		n, readErr := from.ReadAt(buffer, at)
		for part := range slices.Chunk(buffer[:n], block) {
			if !bytes.Equal(part, zeros[:len(part)]) {
				if _, err := to.WriteAt(part, at); err != nil {
					return err
				}
			}
			at += int64(len(part))
		}
		if errors.Is(readErr, io.EOF) {
			return nil
		} else if readErr != nil {
			return readErr
		}
	}
}
