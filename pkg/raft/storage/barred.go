package storage

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"strings"
)

// The file barred holds the id of the cluster in which this directory must not serve again. Further lines make that conditional.
const (
	barredName    = "barred"
	barredTmpName = barredName + tmpExt
)

// Bar durably records that the cluster knows this node by another directory: see protocol.ErrOtherDirectory. From then on Open sets
// Recovered.Barred, until the directory begins a new cluster. The data stays as it is.
func (l *Log) Bar() error { return l.BarWith(nil) }

// BarWith is like Bar, for a cause that an operator can remove. Open returns the conditions in Recovered.BarredWith, and leaves
// Recovered.Barred false. Each condition is one line of text.
func (l *Log) BarWith(conditions []string) error {
	m, err := readMeta(l.dir)
	if err != nil {
		return err
	}
	text := barredText(m)
	for _, condition := range conditions {
		text = fmt.Appendln(text, condition)
	}
	if err := l.dir.writeFile(barredTmpName, text); err != nil {
		return err
	}
	if err := l.dir.rename(barredTmpName, barredName); err != nil {
		return err
	}
	return l.dir.syncDir(".")
}

// Unbar durably undoes Bar or BarWith.
func (l *Log) Unbar() error {
	return l.dir.remove(barredName)
}

func barredText(m meta) []byte { return fmt.Appendf(nil, "%s %s\n", m.Directory, m.Cluster) }

// readBar reports whether Bar or BarWith was called for this directory in its present cluster.
func readBar(v *dataDir, m meta) (isBarred bool, conditions []string, err error) {
	h, err := v.open(barredName)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil, nil
	}
	if err != nil {
		return false, nil, err
	}
	text, err := readAll(h, maxMetaBytes)
	rest, isBarred := bytes.CutPrefix(text, barredText(m))
	if isBarred {
		for line := range strings.Lines(string(rest)) {
			conditions = append(conditions, strings.TrimSuffix(line, "\n"))
		}
	}
	return isBarred, conditions, errors.Join(err, h.Close())
}
