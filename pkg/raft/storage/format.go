package storage

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"

	"whitewater/pkg/raft/protocol"
)

// Sizes in bytes; docs/raftnode/formats.md draws them. All numbers are big endian.
const (
	formatVersion   = 2
	headerBytes     = 64
	batchHeadBytes  = 16
	batchTailBytes  = 8
	recordHeadBytes = 5
	entryHeadBytes  = 17 // fixed part of an entry record's payload
	stateHeadBytes  = 8  // fixed part of a hard state record's payload, without the vote
	baseHeadBytes   = 45 // fixed part of a base record's payload
	alignment       = 8  // batches start and end at multiples of this

	maxRecordBytes = 64 << 20 // payload of one record
	// maxBatchBytes allows one entry of the maximum size together with everything else that a batch can have.
	maxBatchBytes = maxRecordBytes + maxBases*protocol.MaxConfigurationBytes + 64<<10
	batchTarget   = 16 << 20                        // a batch does not grow beyond this, unless it has a single entry
	maxEntryBytes = maxRecordBytes - entryHeadBytes // data of one entry
)

const (
	segmentMagic = "WWRAFTLG"
	batchMagic   = "WWba"
	commitMagic  = "WWco"
)

type recordType uint8

const (
	recordState recordType = 1
	recordEntry recordType = 2
	recordBase  recordType = 3
)

// directoryID identifies a data directory. All its files contain it, so that files of another directory are detected.
type directoryID [16]byte

func (d directoryID) String() string { return hex.EncodeToString(d[:]) }

// place is the location of a batch on disk. The batch's checksums include the place, so a batch copied to another place does not
// verify.
type place struct {
	directory directoryID
	segment   uint64
	offset    int64
}

func (p place) seed() uint32 {
	var b [32]byte
	copy(b[:], p.directory[:])
	binary.BigEndian.PutUint64(b[16:], p.segment)
	binary.BigEndian.PutUint64(b[24:], uint64(p.offset))
	return checksum(0, b[:])
}

// checksum continues the CRC-32C crc with p.
func checksum(crc uint32, p []byte) uint32 {
	return crc32.Update(crc, castagnoli, p)
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// header is the start of a segment.
type header struct {
	directory directoryID
	segment   uint64         // number, from 1; the file's name
	first     protocol.Index // index after the last entry when the segment was created
	previous  int64          // length of the previous segment; 0 for the first
}

func appendHeader(dst []byte, h header) []byte {
	start := len(dst)
	dst = append(dst, segmentMagic...)
	dst = binary.BigEndian.AppendUint32(dst, formatVersion)
	dst = binary.BigEndian.AppendUint32(dst, 0)
	dst = append(dst, h.directory[:]...)
	dst = binary.BigEndian.AppendUint64(dst, h.segment)
	dst = binary.BigEndian.AppendUint64(dst, uint64(h.first))
	dst = binary.BigEndian.AppendUint64(dst, uint64(h.previous))
	dst = binary.BigEndian.AppendUint32(dst, 0)
	return binary.BigEndian.AppendUint32(dst, checksum(0, dst[start:]))
}

// parseHeader returns errDamaged, or ErrVersion for an intact header of another version.
func parseHeader(b []byte) (header, error) {
	if len(b) < headerBytes {
		return header{}, fmt.Errorf("segment header of %d bytes %w: the file has only %d", headerBytes, errDamaged, len(b))
	}
	if string(b[:8]) != segmentMagic {
		return header{}, fmt.Errorf("segment header %w: wrong magic", errDamaged)
	}
	if checksum(0, b[:60]) != binary.BigEndian.Uint32(b[60:]) {
		return header{}, fmt.Errorf("segment header %w: wrong checksum", errDamaged)
	}
	if v := binary.BigEndian.Uint32(b[8:]); v != formatVersion {
		return header{}, versionError(uint64(v))
	}
	h := header{
		segment:  binary.BigEndian.Uint64(b[32:]),
		first:    protocol.Index(binary.BigEndian.Uint64(b[40:])),
		previous: int64(binary.BigEndian.Uint64(b[48:])),
	}
	copy(h.directory[:], b[16:])
	return h, nil
}

func versionError(found uint64) error {
	return fmt.Errorf("%w %d: this program reads version %d; run the version that wrote it", ErrVersion, found, formatVersion)
}

func segmentName(number uint64) string {
	return fmt.Sprintf("%s/%016d%s", logDir, number, segmentExt)
}

// segmentNumber is the inverse of segmentName, for a name without its directory.
func segmentNumber(base string) (uint64, bool) {
	digits, ok := strings.CutSuffix(base, segmentExt)
	if !ok || len(digits) != 16 {
		return 0, false
	}
	n, err := strconv.ParseUint(digits, 10, 64)
	return n, err == nil && n > 0
}
