package storage

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/pkg/raft/protocol"
)

const maxMetaBytes = 512 << 10 // JSON may need six bytes for one byte of an id

// meta is the content of the file meta, which says whose directory this is. Only enterCluster changes it.
type meta struct {
	Format    uint64          `json:"format"`
	Cluster   string          `json:"cluster"`
	Node      protocol.NodeID `json:"node"`
	Directory string          `json:"directory"` // 32 hex digits
	// Bootstrap lists the cluster's first voters, ascending. It is empty if the node joined the cluster.
	Bootstrap []protocol.NodeID `json:"bootstrap"`
	CRC32C    uint32            `json:"crc32c"` // checksum of the other fields, each followed by a zero byte
}

func (m meta) checksum() uint32 {
	b := fmt.Appendf(nil, "%d\x00%s\x00%s\x00%s\x00", m.Format, m.Cluster, m.Node, m.Directory)
	for _, id := range m.Bootstrap {
		b = fmt.Appendf(b, "%s\x00", id)
	}
	return checksum(0, b)
}

// directoryID returns the directory's id in the binary form that the log uses.
func (m meta) directoryID() (directoryID, error) {
	var d directoryID
	if hex.DecodedLen(len(m.Directory)) != len(d) {
		return d, fmt.Errorf("directory id %w: %s, not %d", errDamaged, plural.Count(len(m.Directory), "hex digit"), hex.EncodedLen(len(d)))
	}
	if _, err := hex.Decode(d[:], []byte(m.Directory)); err != nil {
		return d, fmt.Errorf("directory id %w: %w", errDamaged, err)
	}
	return d, nil
}

// checkOwner returns ErrForeign if the directory belongs to another cluster or node.
func (m meta) checkOwner(o Options) error {
	if m.Node == o.NodeID && (m.Cluster == o.ClusterID || o.ClusterID == "") {
		return nil
	}
	return fmt.Errorf("%w: %s holds node %q of cluster %q, not node %q of cluster %q: use that node's own directory, or an empty one",
		ErrForeign, o.Dir, m.Node, m.Cluster, o.NodeID, o.ClusterID)
}

// readMeta reads DIR/meta. The error is fs.ErrNotExist (the file is missing), ErrVersion, a CorruptError, or an error of the file system.
func readMeta(v *dataDir) (m meta, err error) {
	h, err := v.open(metaName)
	if err != nil {
		return meta{}, err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	b, err := readAll(h, maxMetaBytes)
	if err == nil {
		m, err = parseMeta(b)
	}
	switch {
	case errors.Is(err, errDamaged):
		err = v.corrupt(metaName, 0, err)
	case errors.Is(err, ErrVersion):
		err = fmt.Errorf("%s: %w", v.path(metaName), err)
	}
	return m, err
}

func parseMeta(b []byte) (meta, error) {
	var m meta
	// Unmarshal goes on after a field of another type, which a newer format may have. So the version comes first.
	if err := json.Unmarshal(b, &m); err != nil && m.Format <= formatVersion {
		return meta{}, fmt.Errorf("meta %w: %w", errDamaged, err)
	}
	if m.Format != formatVersion {
		return meta{}, versionError(m.Format)
	}
	if m.checksum() != m.CRC32C {
		return meta{}, fmt.Errorf("meta %w: wrong checksum", errDamaged)
	}
	return m, nil
}

// writeMeta writes the file meta atomically. From then on the directory counts as initialised.
func writeMeta(v *dataDir, m meta) error {
	m.CRC32C = m.checksum()
	b, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	b = append(b, '\n')
	if err := v.writeFile(metaTmpName, b); err != nil {
		return err
	}
	if err := v.rename(metaTmpName, metaName); err != nil {
		return err
	}
	return v.syncDir(".")
}
