package wire

import "math/bits"

// FlippableBits returns the number of bits that AppendFlipped chooses from. It is 0 for nil and for empty values.
func FlippableBits(value []byte) int {
	n, _ := findFlippable(value, -1)
	return n
}

// AppendFlipped appends value to dst with one bit flipped. The number u, in [0, 1), chooses the bit. The result
// is a valid value with the same types and lengths, and ASCII texts stay ASCII. A value without flippable bits is
// appended unchanged.
func AppendFlipped(dst, value []byte, u float64) []byte {
	start := len(dst)
	dst = append(dst, value...)
	n := FlippableBits(value)
	if n == 0 {
		return dst
	}
	_, bit := findFlippable(value, min(n-1, int(u*float64(n))))
	dst[start+bit.offset] ^= bit.mask
	return dst
}

// bit is the position of one bit in a byte slice.
type bit struct {
	offset int
	mask   byte
}

// findFlippable counts the flippable bits of the value in b. "wanted" is an index into those bits, starting at 0, and "found" is that bit's
// position in b. Pass -1 to get only the count.
func findFlippable(b []byte, wanted int) (n int, found bit) {
	// add counts the bits of mask in each of length bytes.
	add := func(offset int, mask byte, length int) {
		perByte := bits.OnesCount8(mask)
		if i := wanted - n; i >= 0 && i < perByte*length {
			rest := mask
			for range i % perByte {
				rest &= rest - 1 // clear the lowest bit
			}
			found = bit{offset + i/perByte, rest & -rest}
		}
		n += perByte * length
	}
	for at := 0; at < len(b); {
		head, _, payload, ok := readHead(b[at:])
		if !ok || head == 0 || payload > int64(len(b)-at)-head {
			return n, found
		}
		switch d := b[at]; {
		case d <= 0x7f: // a small integer is its own head
			add(at, 0x7f, 1)
		case d >= 0xe0:
			add(at, 0x1f, 1)
		case d == 0xc2 || d == 0xc3:
			add(at, 1, 1)
		case d&0xe0 == 0xa0 || d >= 0xd9 && d <= 0xdb:
			add(at+int(head), 0x7f, int(payload))
		case d >= 0xc7 && d <= 0xc9 || d >= 0xd4 && d <= 0xd8: // an extension: keep its type byte
			add(at+int(head)+1, 0xff, int(payload)-1)
		default:
			add(at+int(head), 0xff, int(payload))
		}
		at += int(head + payload)
	}
	return n, found
}
