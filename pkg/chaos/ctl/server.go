package ctl

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/internal/base/plural"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/event"
)

func serverCommands() []command {
	return []command{
		{"change", "KIND [FIELD…]", "make one change as in a batch; a FIELD is NAME=TEXT or NAME:=JSON", 1, -1, noFlags(change)},
		{"batch", "FILE", "make all changes in a body of POST /batch at once; - is standard input", 1, 1, noFlags(batch)},
		{"watch", "", "print events as they happen", 0, 0, setupWatch},
		{"reset", "", "enable every link and remove all faults, partitions and triggers", 0, 0, noFlags(reset)},
		{"version", "", "print the server's version", 0, 0, noFlags(version)},
		{"metrics", "[FAMILY…]", "print the server's metrics, as Prometheus text", 0, -1, noFlags(metrics)},
	}
}

func batch(ctx context.Context, s *session, args []string) error {
	var b struct {
		Changes chaos.Changes `json:"changes"`
	}
	if err := s.read(args[0], &b); err != nil {
		return err
	}
	applied, err := s.client.Apply(ctx, b.Changes...)
	if err != nil {
		return err
	}
	done := struct {
		At      time.Time `json:"at"`
		Results []any     `json:"results"`
	}{applied.At, applied.Results}
	return s.answer(done, "Made %s at %s", plural.Count(len(applied.Results), "change"), applied.At.Format(time.RFC3339Nano))
}

func setupWatch(flags *pflag.FlagSet) action {
	var f event.Filter
	flags.StringSliceVar(&f.Kinds, "kinds", nil, "only these kinds of events, comma-separated; default: all but message")
	flags.StringArrayVar(&f.Links, "link", nil, "only events of this link, and those that concern no single link; can be repeated")
	flags.StringVar(&f.After, "after", "", "begin after the event with this number or id, if the server still has it; 0 begins with the first one")
	count := flags.Uint("count", 0, "end after this many events; 0 = never")
	return func(ctx context.Context, s *session, _ []string) error {
		stream, err := s.client.Events(ctx, f)
		if err != nil {
			return err
		}
		defer stream.Close()
		seen := uint(0)
		for e, err := range stream.All() {
			if errors.Is(err, context.Canceled) && ctx.Err() != nil {
				return nil // the user has stopped it
			}
			if err != nil {
				return err
			}
			if err := s.event(e); err != nil {
				return err
			}
			if seen++; seen == *count {
				return nil
			}
		}
		return nil
	}
}

// event prints an event as one line.
func (s *session) event(e event.Event) error {
	if s.json {
		return s.encode(e)
	}
	where := e.Link
	if e.Connection > 0 {
		where += "#" + strconv.FormatUint(e.Connection, 10)
	}
	text := fmt.Sprintf("%s %6d %-18s %-10s %s", e.Time.Local().Format("15:04:05.000"), e.Seq, e.Kind, where, detail(e))
	_, err := fmt.Fprintln(s.out, strings.TrimRight(text, " "))
	return err
}

// detail returns the detail of an event as text. For an event.Change, it shows the cause and each change.
func detail(e event.Event) string {
	var step struct {
		Cause   string
		Changes []json.RawMessage
	}
	if e.Kind != event.Change || json.Unmarshal(e.Detail, &step) != nil {
		return fields(e.Detail)
	}
	shown := []string{"cause=" + step.Cause}
	for _, c := range step.Changes {
		shown = append(shown, fields(c))
	}
	return strings.Join(shown, " ")
}

func reset(ctx context.Context, s *session, _ []string) error {
	if _, err := chaos.Do(ctx, s.client, chaos.Reset{}); err != nil {
		return err
	}
	return s.done("Reset: every link is enabled and without faults")
}

func version(ctx context.Context, s *session, _ []string) error {
	theirs, ours, err := s.client.Version(ctx)
	if err != nil {
		return err
	}
	both := struct {
		Version    string `json:"version"`
		Chaosproxy string `json:"chaosproxy"`
	}{theirs, ours}
	return s.answer(both, "chaosproxy %s, with the API of Toxiproxy %s, at %s", ours, theirs, s.url)
}

func metrics(ctx context.Context, s *session, args []string) error {
	if s.json {
		return usagef("--json: metrics are Prometheus text, and not JSON")
	}
	text, err := s.client.Metrics(ctx, args...)
	if err != nil {
		return err
	}
	_, err = s.out.Write(text)
	return err
}
