package maelstrom

import (
	"errors"
	"fmt"
	"net"
	"os"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/plural"
)

// passedFiles is the number of files that a relay passes to a network.
const passedFiles = 3

var errNoUnixSocket = errors.New("files can pass only through a Unix socket")

// sendFiles passes open files to the process at the other end of a Unix socket.
func sendFiles(conn net.Conn, files ...*os.File) error {
	socket, ok := conn.(*net.UnixConn)
	if !ok {
		return errNoUnixSocket
	}
	var descriptors []int
	for _, file := range files {
		descriptors = append(descriptors, int(file.Fd()))
	}
	_, _, err := socket.WriteMsgUnix([]byte{0}, unix.UnixRights(descriptors...), nil)
	return err
}

// receiveFiles returns the files of sendFiles. Closing one of them unblocks its reads and writes.
func receiveFiles(conn net.Conn) (files []*os.File, err error) {
	socket, ok := conn.(*net.UnixConn)
	if !ok {
		return nil, errNoUnixSocket
	}
	control := make([]byte, unix.CmsgSpace(4*passedFiles))
	_, size, _, _, err := socket.ReadMsgUnix(make([]byte, 1), control)
	if err != nil {
		return nil, err
	}
	messages, err := unix.ParseSocketControlMessage(control[:size])
	if err != nil || len(messages) != 1 {
		return nil, errors.Join(errors.New("no files have come"), err)
	}
	descriptors, err := unix.ParseUnixRights(&messages[0])
	for _, fd := range descriptors {
		err = errors.Join(err, unix.SetNonblock(fd, true))
		files = append(files, os.NewFile(uintptr(fd), "a file of a relay"))
	}
	if err == nil && len(files) == passedFiles {
		return files, nil
	}
	for _, file := range files {
		err = errors.Join(err, file.Close())
	}
	return nil, errors.Join(fmt.Errorf("%s %s come", plural.Count(len(files), "file"), plural.Agree(len(files), "has", "have")), err)
}
