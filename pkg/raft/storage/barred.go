package storage

import (
	"errors"
	"fmt"
	"io/fs"
)

// The file barred holds the id of the cluster in which this directory must not serve again.
const (
	barredName    = "barred"
	barredTmpName = barredName + tmpExt
)

// Bar durably records that the cluster knows this node by another directory: see protocol.ErrOtherDirectory. From then on Open sets
// Recovered.Barred, until the directory begins a new cluster. The data stays as it is.
func (l *Log) Bar() error {
	m, err := readMeta(l.dir)
	if err != nil {
		return err
	}
	if err := l.dir.writeFile(barredTmpName, barredText(m)); err != nil {
		return err
	}
	if err := l.dir.rename(barredTmpName, barredName); err != nil {
		return err
	}
	return l.dir.syncDir(".")
}

func barredText(m meta) []byte { return fmt.Appendf(nil, "%s %s\n", m.Directory, m.Cluster) }

// isBarred reports whether Bar was called for this directory in its present cluster.
func isBarred(v *dataDir, m meta) (bool, error) {
	h, err := v.open(barredName)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	text, err := readAll(h, maxMetaBytes)
	return string(text) == string(barredText(m)), errors.Join(err, h.Close())
}
