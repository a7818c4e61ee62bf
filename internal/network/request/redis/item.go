package redis

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"

	"whitewater/internal/network/request"
)

// item is a value of RESP, without those within it.
type item struct {
	kind byte
	size int // of a string or a collection; -1: it is null
	text string
}

// inner returns how many values follow as its parts.
func (i item) inner() int {
	switch i.kind {
	case '*', '~', '>':
		return max(0, i.size)
	case '%', '|':
		return max(0, 2*i.size)
	}
	return 0
}

var errorCode = regexp.MustCompile(`^[A-Z]{2,20}\b`)

// outcome tells how a request has ended whose reply begins with the item.
func (i item) outcome() (_ request.Outcome, status string) {
	isCollection := i.kind == '*' || i.kind == '~' || i.kind == '%'
	switch {
	case i.kind == '-', i.kind == '!':
		return request.Error, strings.Clone(errorCode.FindString(i.text))
	case i.kind == '_', i.size < 0, isCollection && i.size == 0:
		return request.OK, request.Empty
	}
	return request.OK, ""
}

// appendTo adds a string or a number to a list of values, which gets no longer than request.MaxScanned.
func (i item) appendTo(values []byte) []byte {
	room := request.MaxScanned - len(values)
	if room == 0 || i.kind != '$' && i.kind != ':' {
		return values
	}
	return append(append(values, i.text[:min(len(i.text), room-1)]...), ' ')
}

// readItem keeps so many bytes of a string that has a length.
func readItem(s *request.Stream, keep int) (item, error) {
	line, err := s.ReadSlice('\n')
	if err != nil {
		return item{}, err
	}
	if line = bytes.TrimSpace(line); len(line) == 0 { // a primary keeps a waiting replica alive with empty lines
		return item{kind: '|'}, nil
	}
	i := item{kind: line[0], text: string(line[1:])}
	if strings.IndexByte("+-:_,#(", i.kind) >= 0 {
		return i, nil
	}
	size, err := strconv.ParseInt(i.text, 10, 32)
	if i.size = int(size); err != nil || strings.IndexByte("*~>%|$=!", i.kind) < 0 {
		return i, request.ErrOpaque
	} else if size < 0 || strings.IndexByte("$=!", i.kind) < 0 {
		return i, nil
	}
	text, err := s.Head(i.size+len("\r\n"), min(keep, i.size))
	i.text = string(text)
	return i, err
}
