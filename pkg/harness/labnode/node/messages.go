package node

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strings"
	"time"
)

// messages logs this node's outgoing RPCs in a file. After a failure, the harness shows the calls that came just before it.
type messages struct {
	from string
	file *os.File // opened for appending, so that concurrent lines do not mix
}

// call is a line of the file.
type call struct {
	Mono int64  `json:"mono"` // when it was sent, CLOCK_MONOTONIC nanoseconds
	From string `json:"from"`
	To   string `json:"to"`
	Text string `json:"text"`
}

func openMessages(path, from string) (messages, error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	return messages{from, file}, err
}

// write writes a call that has ended. reply is nil if it failed.
func (m messages) write(to, method string, args, reply any, took time.Duration) {
	answer := "no reply"
	if reply != nil {
		answer = short(reply)
	}
	line, err := json.Marshal(call{
		Mono: monotonic() - int64(took), From: m.from, To: to,
		Text: fmt.Sprintf("%s %s: %s after %v", method, short(args), answer, took.Round(100*time.Microsecond)),
	})
	if err == nil {
		_, err = m.file.Write(append(line, '\n'))
	}
	if err != nil {
		fail("write a message: %v", err)
	}
}

// short returns the fields of a message in one line, with the lengths of lists.
func short(message any) string {
	v := reflect.Indirect(reflect.ValueOf(message))
	if v.Kind() != reflect.Struct {
		return fmt.Sprint(v)
	}
	var fields []string
	for i := range v.NumField() {
		name, field := v.Type().Field(i).Name, v.Field(i)
		switch {
		case !v.Type().Field(i).IsExported():
		case field.Kind() == reflect.Slice:
			fields = append(fields, fmt.Sprintf("%s[%d]", name, field.Len()))
		default:
			fields = append(fields, fmt.Sprintf("%s=%v", name, field))
		}
	}
	return strings.Join(fields, " ")
}
