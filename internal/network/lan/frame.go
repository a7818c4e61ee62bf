package lan

import (
	"bytes"
	"encoding/binary"
	"net/netip"
	"slices"
)

// frame is a virtio_net_hdr, an Ethernet header and an IPv4 packet. The first of them can say that the checksum was left to the device.
type frame []byte

const (
	virtioHeader = 10
	ipStart      = virtioHeader + 14
	ipHeader     = 20 // without options, as tcpHeader
	tcpHeader    = 20
	udpHeader    = 8 // ICMP's header has the same length

	icmp = 1
	tcp  = 6
	udp  = 17

	fin = 0x01
	syn = 0x02
	rst = 0x04
	ack = 0x10

	icmpUnreachable      = 3 // a type
	icmpClosedPort       = 3 // its code
	icmpForbiddenNetwork = 9 // another code; it gives ENETUNREACH, also on a socket of UDP
	icmpEcho             = 8
)

// valid reports whether the frame has all headers that the other methods read. A node can send anything through a raw socket.
func (f frame) valid() bool {
	if len(f) < ipStart+ipHeader || f.bodyStart() < ipStart+ipHeader || f.bodyStart() > len(f) {
		return false
	}
	switch body := f.body(); {
	case f.continues():
		return true
	case f.protocol() == tcp:
		return len(body) >= tcpHeader && f.dataStart() >= f.bodyStart()+tcpHeader && f.dataStart() <= len(f)
	default:
		return len(body) >= udpHeader || f.protocol() != udp && f.protocol() != icmp
	}
}

func (f frame) protocol() byte          { return f[ipStart+9] }
func (f frame) source() netip.Addr      { return netip.AddrFrom4([4]byte(f[ipStart+12:])) }
func (f frame) destination() netip.Addr { return netip.AddrFrom4([4]byte(f[ipStart+16:])) }
func (f frame) id() uint16              { return binary.BigEndian.Uint16(f[ipStart+4:]) }
func (f frame) bodyStart() int          { return ipStart + int(f[ipStart]&0x0f)*4 }
func (f frame) body() []byte            { return f[f.bodyStart():] }

// toAll reports whether the frame is a broadcast or a multicast.
func (f frame) toAll() bool { return f.destination().IsMulticast() || f[ipStart+19] == 255 }

// continues reports whether the frame is a fragment other than the first. It has no header of TCP, UDP or ICMP.
func (f frame) continues() bool { return binary.BigEndian.Uint16(f[ipStart+6:])&0x1fff != 0 }

// hasMore reports whether another fragment follows.
func (f frame) hasMore() bool { return f[ipStart+6]&0x20 != 0 }

// isSegment reports whether the frame is a whole TCP segment.
func (f frame) isSegment() bool { return f.protocol() == tcp && !f.continues() && !f.hasMore() }

// ports are those of TCP or UDP.
func (f frame) ports() (source, destination uint16) {
	return binary.BigEndian.Uint16(f.body()), binary.BigEndian.Uint16(f.body()[2:])
}

func (f frame) seq() uint32    { return binary.BigEndian.Uint32(f.body()[4:]) }
func (f frame) acked() uint32  { return binary.BigEndian.Uint32(f.body()[8:]) }
func (f frame) flags() byte    { return f.body()[13] }
func (f frame) dataStart() int { return f.bodyStart() + int(f.body()[12]>>4)*4 }
func (f frame) data() []byte   { return f[f.dataStart():] }

// span returns how many sequence numbers a segment uses. Its sender repeats it only if that is not 0.
func (f frame) span() uint32 {
	n := uint32(len(f.data()))
	if f.flags()&(syn|fin) != 0 {
		n++
	}
	return n
}

// slice returns a segment with a part of the data.
func (f frame) slice(from, to int) frame {
	part := frame(slices.Concat(f[:f.dataStart()], f.data()[from:to]))
	binary.BigEndian.PutUint32(part.body()[4:], f.seq()+uint32(from))
	if to < len(f.data()) {
		part.body()[13] &^= fin
	}
	return part.sealed()
}

// refusal returns what a closed port would answer, or nil.
func (f frame) refusal() frame {
	switch {
	case f.isSegment() && f.flags()&rst == 0:
		source, destination := f.ports()
		return f.answer(tcp, resetHeader(destination, source, f.acked(), f.seq()+f.span()))
	case f.protocol() == udp:
		return f.unreachable(icmpClosedPort)
	}
	return nil
}

// unreachable returns the error of ICMP for a frame, or nil if it must get none.
func (f frame) unreachable(code byte) frame {
	if f.continues() || f.toAll() || len(f.body()) < udpHeader || f.protocol() == icmp && f.body()[0] != icmpEcho {
		return nil
	}
	return f.answer(icmp, append([]byte{icmpUnreachable, code, 0, 0, 0, 0, 0, 0}, f[ipStart:f.bodyStart()+udpHeader]...))
}

// between changes the addresses of a frame, and returns it.
func (f frame) between(source, destination netip.Addr) frame {
	copy(f[ipStart+12:], source.AsSlice())
	copy(f[ipStart+16:], destination.AsSlice())
	if f.isSegment() {
		return f.sealed()
	}
	if f.protocol() == udp && !f.continues() { // the checksum covers all fragments, and is optional
		clear(f[:virtioHeader])
		clear(f.body()[6:udpHeader])
	}
	putChecksum(f[ipStart:f.bodyStart()], 10, 0)
	return f
}

// reset returns a segment that takes the place of f and ends the connection at its receiver.
func (f frame) reset() frame {
	source, destination := f.ports()
	return frame(slices.Concat(f[:f.bodyStart()], resetHeader(source, destination, f.seq(), f.acked()))).sealed()
}

// withoutData returns a segment that only acknowledges what f does.
func (f frame) withoutData() frame {
	bare := slices.Clone(f[:f.dataStart()])
	bare.body()[13] = ack
	return bare.sealed()
}

// with returns a segment that has the addresses, the window and the timestamp of f, and is otherwise new.
func (f frame) with(seq, acked uint32, flags byte, data string) frame {
	other := append(slices.Clone(f[:f.dataStart()]), data...)
	other.body()[13] = ack | flags
	return other.renumbered(seq, acked)
}

// renumbered changes the numbers of a segment, and returns it. Selective acknowledgements have numbers too, but a sender can do without them.
func (f frame) renumbered(seq, acked uint32) frame {
	const end, padding, selective = 0, 1, 5
	binary.BigEndian.PutUint32(f.body()[4:], seq)
	binary.BigEndian.PutUint32(f.body()[8:], acked)
	for options := f[f.bodyStart()+tcpHeader : f.dataStart()]; len(options) > 1 && options[0] != end; {
		size := 1
		if options[0] != padding {
			size = min(max(int(options[1]), 1), len(options))
		}
		if options[0] == selective {
			copy(options, bytes.Repeat([]byte{padding}, size))
		}
		options = options[size:]
	}
	return f.sealed()
}

// forge returns a segment without data that only acknowledges.
func forge(source, destination netip.AddrPort, seq, acked uint32) frame {
	const typeIPv4, window = 0x0800, 0xffff
	f := make(frame, ipStart+ipHeader)
	binary.BigEndian.PutUint16(f[ipStart-2:], typeIPv4)
	copy(f[ipStart+12:], destination.Addr().AsSlice()) // the answer swaps them
	copy(f[ipStart+16:], source.Addr().AsSlice())
	h := resetHeader(source.Port(), destination.Port(), seq, acked)
	h[13] = ack
	binary.BigEndian.PutUint16(h[14:], window)
	return f.answer(tcp, h)
}

// acknowledgement returns a segment from the receiver of f that acknowledges all of it. It offers the window that f offers.
func (f frame) acknowledgement(seq uint32, flags byte, data string) frame {
	source, destination := f.ports()
	h := resetHeader(destination, source, seq, f.seq()+f.span())
	h[13] = ack | flags
	copy(h[14:16], f.body()[14:])
	return f.answer(tcp, append(h, data...))
}

func resetHeader(source, destination uint16, seq, acked uint32) []byte {
	h := make([]byte, tcpHeader)
	binary.BigEndian.PutUint16(h, source)
	binary.BigEndian.PutUint16(h[2:], destination)
	binary.BigEndian.PutUint32(h[4:], seq)
	binary.BigEndian.PutUint32(h[8:], acked)
	h[12], h[13] = tcpHeader/4<<4, rst|ack
	return h
}

// answer returns a packet from the receiver of f to its sender.
func (f frame) answer(protocol byte, body []byte) frame {
	const version, timeToLive = 4, 64
	ip := f[ipStart:]
	header := []byte{version<<4 | ipHeader/4, 0, 0, 0, 0, 0, 0, 0, timeToLive, protocol, 0, 0}
	return frame(slices.Concat(f[:ipStart], header, ip[16:20], ip[12:16], body)).sealed()
}

// sealed sets the length and the checksums of a packet of TCP or ICMP, and returns it.
func (f frame) sealed() frame {
	clear(f[:virtioHeader])
	ip, body := f[ipStart:f.bodyStart()], f.body()
	binary.BigEndian.PutUint16(ip[2:], uint16(len(f)-ipStart))
	putChecksum(ip, 10, 0)
	if f.protocol() == tcp {
		putChecksum(body, 16, sum(ip[12:20])+tcp+uint32(len(body)))
	} else {
		putChecksum(body, 2, 0)
	}
	return f
}

// putChecksum writes the checksum of RFC 1071 into b.
func putChecksum(b []byte, at int, pseudoHeader uint32) {
	clear(b[at : at+2])
	s := pseudoHeader + sum(b)
	for s > 0xffff {
		s = s>>16 + s&0xffff
	}
	binary.BigEndian.PutUint16(b[at:], ^uint16(s))
}

func sum(b []byte) (s uint32) {
	for i, c := range b {
		s += uint32(c) << (8 * (1 - i%2))
	}
	return s
}
