package skip

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// How long Linux repeats a segment that nothing answers, with the default of tcp_syn_retries and of tcp_retries2.
const connectTime, resendTime = 127 * time.Second, 925 * time.Second

// expireSockets ends the connections that the kernel would have given up by now. Its own timers keep the true time, which makes a
// difference only if the peer is lost. It returns until when one may be about to end.
//
// The skip waits for that, even beyond its "end". So none becomes due after that time, or new connections could prolong it forever.
// One that is due just before the end prolongs the skip until TCP's next try: usually by seconds, at most by six minutes.
func (s *Skipper) expireSockets(end int64) (ending int64, _ error) {
	stranded := map[string]stranding{}
	defer func() { s.stranded = stranded }()
	for _, n := range s.nodes {
		for _, p := range n.processes {
			err := s.eachStranded(p.id, func(name string, fd int, info *unix.TCPInfo, one stranding) {
				if one.ends == 0 && one.due <= min(s.now(), end) {
					one.ends = s.now() + int64(hasten(one.process, fd, info))
				}
				stranded[name], ending = one, max(ending, one.ends)
			})
			if errors.Is(err, os.ErrPermission) || errors.Is(err, unix.ENOSYS) { // other errors mean that the process has ended
				return 0, &StuckError{n.name, fmt.Sprintf("the timers of TCP are out of reach (%v); a container needs SYS_PTRACE", err)}
			}
		}
	}
	return ending, nil
}

// expireLater ends the stranded connections that become due after a skip, which the kernel has missed. The caller holds mu.
func (s *Skipper) expireLater() {
	next, owners, due := int64(Never), map[int]bool{}, map[string]bool{}
	for name, one := range s.stranded {
		if one.due > s.now() {
			next = min(next, one.due)
		} else if one.ends == 0 {
			owners[one.process], due[name] = true, true
		}
	}
	for pid := range owners {
		_ = s.eachStranded(pid, func(name string, fd int, info *unix.TCPInfo, one stranding) { // an error means that the process has ended
			switch {
			case !due[name]:
				return
			case one.due <= s.now():
				one.ends = s.now() + int64(hasten(pid, fd, info))
			default: // its fate has changed
				next = min(next, one.due)
			}
			s.stranded[name], due[name] = one, false
		})
	}
	maps.DeleteFunc(s.stranded, func(name string, _ stranding) bool { return due[name] }) // closed, or healed
	if s.stopLater(); next != Never {
		s.stopLater = time.AfterFunc(time.Duration(next-s.now()), func() {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.expireLater()
		}).Stop
	}
}

// eachStranded lends out the connections of a process that Linux would give up some time.
func (s *Skipper) eachStranded(pid int, use func(name string, fd int, info *unix.TCPInfo, one stranding)) error {
	return eachSocket(pid, func(name string, fd int) {
		asked := s.trueNow()
		info, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)
		if err != nil || info.State == unix.BPF_TCP_LISTEN || info.State == unix.BPF_TCP_CLOSE {
			return
		}
		if silent, limit := s.timeToLive(fd, info); limit != 0 {
			name = fmt.Sprint(name, info.Bytes_acked, info.Bytes_received, info.Unacked == 0)
			one, known := s.stranded[name]
			if quiet := int64(unheard(info)); !known || info.Unacked == 0 && asked-quiet > one.heard+int64(tickError) { // a keep-alive was answered
				one = stranding{since: s.now() - int64(silent), heard: s.trueNow() - quiet}
			}
			if one.process, one.due = pid, one.since+int64(limit); one.due > s.now() {
				one.ends = 0 // it may have got its own limits back
			}
			use(name, fd, info, one)
		}
	})
}

// tickError bounds the error of unheard. The kernel counts ticks, which can come late.
const tickError = 200 * time.Millisecond

// unheard returns the true time since the last segment that restarts a keep-alive.
func unheard(info *unix.TCPInfo) time.Duration {
	return time.Duration(min(info.Last_ack_recv, info.Last_data_recv)) * time.Millisecond
}

// timeToLive returns for how long a socket has truly heard nothing, and after which silence Linux gives it up; 0: never.
func (s *Skipper) timeToLive(fd int, info *unix.TCPInfo) (silent, limit time.Duration) {
	option := func(level, name int) time.Duration {
		value, _ := unix.GetsockoptInt(fd, level, name) // every TCP socket has it
		return time.Duration(value)
	}
	own, idle := option(unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT)*time.Millisecond, option(unix.IPPROTO_TCP, unix.TCP_KEEPIDLE)*time.Second
	interval := option(unix.IPPROTO_TCP, unix.TCP_KEEPINTVL) * time.Second
	switch fate := s.around.Fate(ends(fd)); {
	case fate == Silent && info.State == unix.BPF_TCP_SYN_SENT:
		return 0, cmp.Or(own, connectTime)
	case fate == Silent && info.Unacked > 0:
		return 0, cmp.Or(own, resendTime)
	case fate == Alive || option(unix.SOL_SOCKET, unix.SO_KEEPALIVE) == 0:
		return 0, 0
	case fate == Gone:
		return unheard(info), idle
	case own > 0:
		return 0, max(own, idle+interval)
	}
	return 0, idle + interval*option(unix.IPPROTO_TCP, unix.TCP_KEEPCNT)
}
