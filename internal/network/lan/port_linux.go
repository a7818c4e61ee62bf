package lan

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

// The kernel puts packets into a ring that it shares with the switch. A socket's ordinary buffer would overflow: without root it is
// limited to net.core.rmem_max, which is often 208 KiB.
const (
	mtu       = 8000
	slotSize  = 8192 // a frame and the ring's header
	ringSlots = 2048
	blockSize = 64 << 10 // a multiple of every page size
)

// port is the switch's connection to one node.
type port struct {
	namespace *os.File
	link      netlink.Link // in the caller's namespace
	address   net.HardwareAddr
	socket    *os.File
	reader    sync.WaitGroup
	ring      []byte
	next      atomic.Int64 // the slot that is read next
	dropped   atomic.Uint64
}

// plug makes the namespace and the port of the i-th node. "boot" must differ from that of the node's earlier ports.
func plug(s Subnets, i, boot int) (*port, error) {
	p, device := &port{address: hardwareAddress(i)}, fmt.Sprintf("node%d-%d", i+1, boot)
	var err error
	if p.namespace, err = newNamespace(s, i, device); err != nil {
		return nil, err
	}
	if p.link, err = raiseHubSide(device); err == nil {
		err = p.open()
	}
	if err == nil {
		err = p.attract(s, i)
	}
	if err != nil {
		return nil, errors.Join(err, p.close())
	}
	return p, nil
}

func (p *port) open() error {
	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return fmt.Errorf("open a packet socket: %w", err)
	}
	p.socket = os.NewFile(uintptr(fd), "packet socket")
	notForHub := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: ipStart - virtioHeader + 16}, // the destination
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: binary.BigEndian.Uint32(hubAddress().AsSlice()), Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: 0},
		{Code: unix.BPF_RET | unix.BPF_K, K: slotSize},
	}
	err = errors.Join(
		unix.SetsockoptSockFprog(fd, unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &unix.SockFprog{Len: uint16(len(notForHub)), Filter: &notForHub[0]}),
		unix.SetsockoptInt(fd, unix.SOL_PACKET, unix.PACKET_VNET_HDR, 1),
		unix.SetsockoptInt(fd, unix.SOL_PACKET, unix.PACKET_VERSION, unix.TPACKET_V2),
		unix.SetsockoptTpacketReq(fd, unix.SOL_PACKET, unix.PACKET_RX_RING, &unix.TpacketReq{
			Block_size: blockSize, Block_nr: ringSlots * slotSize / blockSize, Frame_size: slotSize, Frame_nr: ringSlots,
		}),
	)
	if err != nil {
		return fmt.Errorf("set up a packet socket: %w", err)
	}
	if p.ring, err = unix.Mmap(fd, 0, ringSlots*slotSize, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED); err != nil {
		return fmt.Errorf("map the ring of a packet socket: %w", err)
	}
	// A socket for one protocol gets only the packets that arrive, not those that leave.
	ipv4 := binary.NativeEndian.Uint16(binary.BigEndian.AppendUint16(nil, unix.ETH_P_IP))
	return unix.Bind(fd, &unix.SockaddrLinklayer{Protocol: ipv4, Ifindex: p.link.Attrs().Index})
}

// startReading passes each frame that the node sends to handle, until stopReading. A frame is valid only during the call.
func (p *port) startReading(handle func(frame)) { p.reader.Go(func() { p.read(handle) }) }

func (p *port) read(handle func(frame)) {
	conn, err := p.socket.SyscallConn()
	var header *unix.Tpacket2Hdr
	filled := func(uintptr) bool { return atomic.LoadUint32(&header.Status)&unix.TP_STATUS_USER != 0 }
	for next := 0; err == nil; next = (next + 1) % ringSlots {
		slot := p.ring[next*slotSize:][:slotSize]
		header = (*unix.Tpacket2Hdr)(unsafe.Pointer(&slot[0]))
		if err = conn.Read(filled); err != nil {
			return
		}
		if header.Snaplen == header.Len {
			handle(slot[header.Mac-virtioHeader : uint32(header.Mac)+header.Len])
		} else {
			p.dropped.Add(1)
		}
		p.next.Store(int64(next+1) % ringSlots)
		atomic.StoreUint32(&header.Status, unix.TP_STATUS_KERNEL)
	}
}

// hasFrames reports whether the node has sent a frame that has not been handled yet.
func (p *port) hasFrames() bool {
	next := p.next.Load()
	header := (*unix.Tpacket2Hdr)(unsafe.Pointer(&p.ring[next*slotSize]))
	return atomic.LoadUint32(&header.Status)&unix.TP_STATUS_USER != 0 || p.next.Load() != next
}

// stopReading returns once the last frame has been handled.
func (p *port) stopReading() {
	_ = p.socket.SetReadDeadline(time.Unix(1, 0)) // fails only if the socket is closed
	p.reader.Wait()
}

// write addresses a frame to the node, and passes it on.
func (p *port) write(f frame) {
	if to := f[virtioHeader:]; to[0]&1 == 0 { // otherwise it is the address of a group
		copy(to, p.address)
	}
	if _, err := p.socket.Write(f); err != nil {
		p.dropped.Add(1)
	}
}

// drops counts the frames that did not fit into the ring or could not be written.
func (p *port) drops() uint64 {
	if conn, err := p.socket.SyscallConn(); err == nil {
		_ = conn.Control(func(fd uintptr) { // fails only if the socket is closed
			if stats, err := unix.GetsockoptTpacketStats(int(fd), unix.SOL_PACKET, unix.PACKET_STATISTICS); err == nil {
				p.dropped.Add(uint64(stats.Drops)) // reading resets the kernel's count
			}
		})
	}
	return p.dropped.Load()
}

func (p *port) close() error {
	var errs []error
	if p.ring != nil {
		errs = append(errs, unix.Munmap(p.ring))
	}
	if p.socket != nil {
		errs = append(errs, p.socket.Close())
	}
	if p.link != nil {
		errs = append(errs, netlink.LinkDel(p.link))
	}
	if p.namespace != nil {
		errs = append(errs, p.namespace.Close())
	}
	return errors.Join(errs...)
}
