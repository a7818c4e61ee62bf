package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"
	"golang.org/x/term"

	"whitewater/pkg/kv/httpclient"
)

// written is the response to a write.
type written struct {
	Revision uint64 `json:"revision"` // 0: the key to delete did not exist
}

// getCommand prints the bytes of a value as they are.
func getCommand(flags *pflag.FlagSet) action {
	stale := flags.Bool("stale", false, "print the node's local value, even if there is no leader")
	return clientCommand(flags, func(ctx context.Context, s *session) (int, error) {
		path := httpclient.KeyPath(s.args[0])
		if *stale {
			path += "?consistency=stale"
		}
		value, header, err := s.do(ctx, httpclient.Request{Method: http.MethodGet, Path: path})
		refused, _ := errors.AsType[*httpclient.Error](err)
		switch {
		case refused != nil && refused.Status == http.StatusNotFound:
			return exitFailed, fmt.Errorf("there is no key %q", s.args[0])
		case err != nil:
			return exitFailed, err
		case s.json:
			return exitOK, json.NewEncoder(s.stdout).Encode(jsonValue(s.args[0], value, header))
		}
		if f, ok := s.stdout.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
			value = append(value, '\n') // so that the prompt begins a line
		}
		_, err = s.stdout.Write(value)
		return exitOK, err
	})
}

// jsonValue is the output of "get --json". A value that is not valid UTF-8 goes in the field "value_base64" instead of "value".
func jsonValue(key string, value []byte, header http.Header) any {
	revision, _ := strconv.ParseUint(strings.Trim(header.Get("ETag"), `"`), 10, 64) // 0 if it is missing
	output := struct {
		Key      string  `json:"key"`
		Revision uint64  `json:"revision"`
		Value    *string `json:"value,omitempty"`
		Bytes    []byte  `json:"value_base64,omitempty"`
	}{Key: key, Revision: revision}
	if text := string(value); utf8.ValidString(text) {
		output.Value = &text
	} else {
		output.Bytes = value
	}
	return output
}

func putCommand(flags *pflag.FlagSet) action {
	revision := flags.Uint64("if-revision", 0, "write only if the key still has this revision, as get --json prints it")
	absent := flags.Bool("if-absent", false, "write only if the key does not exist")
	return clientCommand(flags, func(ctx context.Context, s *session) (int, error) {
		r := httpclient.Request{Method: http.MethodPut, Path: httpclient.KeyPath(s.args[0]), Header: http.Header{}}
		switch {
		case flags.Changed("if-revision") && *revision == 0:
			return exitSettings, errors.New("--if-revision 0: revisions begin at 1; for a key that must not exist, use --if-absent")
		case *absent && *revision > 0:
			return exitSettings, errors.New("--if-absent and --if-revision exclude each other: use one of them")
		case *absent:
			r.Header.Set("If-None-Match", "*")
		case *revision > 0:
			r.Header.Set("If-Match", strconv.Quote(strconv.FormatUint(*revision, 10)))
		}
		if len(s.args) == 2 {
			r.Body = []byte(s.args[1])
		} else {
			var err error
			if r.Body, err = io.ReadAll(os.Stdin); err != nil {
				return exitFailed, fmt.Errorf("read the value from standard input: %w", err)
			}
		}
		code, err := s.write(ctx, r)
		if refused, ok := errors.AsType[*httpclient.Error](err); ok && refused.Code == "precondition_failed" {
			err = fmt.Errorf("nothing was written: %w", err)
		}
		return code, err
	})
}

func deleteCommand(flags *pflag.FlagSet) action {
	return clientCommand(flags, func(ctx context.Context, s *session) (int, error) {
		return s.write(ctx, httpclient.Request{Method: http.MethodDelete, Path: httpclient.KeyPath(s.args[0])})
	})
}

// write sends a write and prints what it has done.
func (s *session) write(ctx context.Context, r httpclient.Request) (int, error) {
	body, _, err := s.do(ctx, r)
	if err != nil {
		return exitFailed, err
	}
	var w written
	return exitOK, s.answer(body, &w, func() string {
		switch {
		case w.Revision == 0:
			return fmt.Sprintf("there was no key %q", s.args[0])
		case r.Method == http.MethodDelete:
			return "deleted " + s.args[0]
		}
		return fmt.Sprintf("%s has revision %d", s.args[0], w.Revision)
	})
}
