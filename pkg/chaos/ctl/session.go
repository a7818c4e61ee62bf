package ctl

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"whitewater/pkg/chaos"
)

// session holds the client, the input and the output that a command uses.
type session struct {
	client *chaos.Client
	url    string
	json   bool
	in     io.Reader
	out    io.Writer
	notes  io.Writer
	input  []byte // the command's file, kept because a repeated command cannot read a pipe again
}

// note prints advice to standard error, where it does not disturb a program that reads the output.
func (s *session) note(format string, args ...any) {
	if s.notes != nil {
		_, _ = fmt.Fprintf(s.notes, format+"\n", args...) // if this fails, there is no place to report it
	}
}

// answer prints the formatted message. With --json it prints v instead.
func (s *session) answer(v any, format string, args ...any) error {
	if s.json {
		return s.encode(v)
	}
	_, err := fmt.Fprintf(s.out, format+"\n", args...)
	return err
}

// done prints the formatted message for a request whose response has no body. With --json it prints nothing.
func (s *session) done(format string, args ...any) error {
	if s.json {
		return nil
	}
	return s.answer(nil, format, args...)
}

// list prints rows as a table; the first row is the header. With --json it prints v instead.
func (s *session) list(v any, rows [][]string) error {
	if s.json {
		return s.encode(v)
	}
	_, err := io.WriteString(s.out, aligned(rows))
	return err
}

// encode prints v as one line of JSON, with "->" left readable.
func (s *session) encode(v any) error {
	e := json.NewEncoder(s.out)
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// read reads the JSON in a file into v. The file "-" is standard input.
func (s *session) read(file string, v any) error {
	var err error
	switch {
	case s.input != nil:
	case file == "-":
		s.input, err = io.ReadAll(s.in)
	default:
		s.input, err = os.ReadFile(file)
	}
	if err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(s.input))
	d.DisallowUnknownFields()
	if err := d.Decode(v); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}

// aligned returns rows in columns. An empty cell is shown as a dash.
func aligned(rows [][]string) string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		for i, cell := range row {
			if i > 0 {
				_, _ = io.WriteString(w, "\t") // a strings.Builder never fails
			}
			_, _ = io.WriteString(w, cmp.Or(cell, "-"))
		}
		_, _ = io.WriteString(w, "\n")
	}
	_ = w.Flush()
	return b.String()
}

// milliseconds converts d to milliseconds. A positive d gives at least 1, because 0 would mean no time limit.
func milliseconds(d time.Duration) int64 {
	if d > 0 {
		return max(1, d.Milliseconds())
	}
	return d.Milliseconds()
}

// untilRemoved formats a remaining time given in milliseconds. It returns "" for 0, which means no time limit.
func untilRemoved(ms int64) string {
	if ms == 0 {
		return ""
	}
	return (time.Duration(ms) * time.Millisecond).String()
}
