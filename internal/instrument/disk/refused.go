//go:build linux && (amd64 || arm64)

package disk

import "golang.org/x/sys/unix"

// refuse fails a call whose effects on files could not be seen. Most programs then use ordinary calls.
func (s *session) refuse(name string, errno unix.Errno) answer {
	if s.disk.OnRefuse != nil {
		s.disk.OnRefuse(name)
	}
	return answer{errno: errno}
}

// absent returns a handler that refuses a call as a kernel without it does.
func absent(name string) handler {
	return func(s *session, _ *notification) answer { return s.refuse(name, unix.ENOSYS) }
}
