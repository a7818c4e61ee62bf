package maelstrom

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
)

// maxLine is the length of the longest message, in bytes.
const maxLine = 16 << 20

// Message is what nodes, clients and services send each other.
type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"` // an object
}

// header holds the fields of a body that Maelstrom reserves.
type header struct {
	Type      string `json:"type"`
	MsgID     *int64 `json:"msg_id"`
	InReplyTo *int64 `json:"in_reply_to"`
}

// header returns the reserved fields. It returns only the type if an id is no whole number. That is not an error, because messages
// between nodes may use any types.
func (m Message) header() header {
	var h header
	if json.Unmarshal(m.Body, &h) != nil {
		return header{Type: h.Type}
	}
	return h
}

// newMessage returns a message whose body is made of JSON values.
func newMessage(src, dest string, body any) Message {
	text, err := json.Marshal(body)
	if err != nil {
		panic(fmt.Sprintf("maelstrom: encode a body: %v", err)) // it consists of JSON values
	}
	return Message{Src: src, Dest: dest, Body: text}
}

// line returns the message as it is written.
func (m Message) line() []byte { return m.appendFields([]byte{'{'}) }

// appendLine appends the message as a program gets it: with an id, as in Maelstrom.
func (m Message) appendLine(text []byte, id int64) []byte {
	return m.appendFields(append(strconv.AppendInt(append(text, `{"id":`...), id, 10), ','))
}

// appendFields appends the end of a line with a JSON object. The body stays as its sender wrote it, byte for byte.
func (m Message) appendFields(text []byte) []byte {
	text = appendName(append(text, `"src":`...), m.Src)
	text = appendName(append(text, `,"dest":`...), m.Dest)
	return append(append(append(text, `,"body":`...), m.Body...), "}\n"...)
}

func appendName(text []byte, name string) []byte {
	quoted, _ := json.Marshal(name) // every string has a form in JSON
	return append(text, quoted...)
}

var (
	errNoObject = errors.New("is not a JSON object with src, dest and body")
	errNoDest   = errors.New("has no dest")
	errNoBody   = errors.New("has a body that is not a JSON object")
)

// parse reads a line as a message.
func parse(line []byte) (Message, error) {
	var m Message
	if err := json.Unmarshal(line, &m); err != nil {
		return m, errNoObject
	}
	switch {
	case m.Dest == "":
		return m, errNoDest
	case !bytes.HasPrefix(m.Body, []byte("{")):
		return m, errNoBody
	}
	return m, nil
}

// lineError says that a line is not a message.
type lineError struct {
	line string // the beginning of the line
	err  error
}

func (e *lineError) Error() string { return fmt.Sprintf("%q %v", e.line, e.err) }

func (e *lineError) Unwrap() error { return e.err }

// reader reads messages, one on each line.
type reader struct{ lines *bufio.Scanner }

func newReader(from io.Reader) reader {
	lines := bufio.NewScanner(from)
	lines.Buffer(nil, maxLine)
	return reader{lines}
}

// next returns the next message. At the end it returns io.EOF, and for a line that is not a message a [*lineError].
func (r reader) next() (Message, error) {
	for r.lines.Scan() {
		line := bytes.TrimSpace(r.lines.Bytes())
		if len(line) == 0 {
			continue
		}
		m, err := parse(line)
		if err != nil {
			const most = 100
			return m, &lineError{string(line[:min(len(line), most)]), err}
		}
		return m, nil
	}
	if err := r.lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return Message{}, fmt.Errorf("a line has more than %d bytes", maxLine)
	} else if err != nil {
		return Message{}, err
	}
	return Message{}, io.EOF
}
