package ctl

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/pkg/chaos"
	"whitewater/pkg/completion"
)

func toxicCommands() []command {
	return []command{
		{"toxic|t add|a", "LINK", "add a toxic to a link", 1, 1, setupToxicAdd},
		{"toxic|t update|u", "LINK", "change a toxic", 1, 1, setupToxicUpdate},
		{"toxic|t remove|r|delete|d", "LINK", "remove a toxic", 1, 1, setupToxicRemove},
		{"toxic|t list|l|li|ls", "LINK", "list a link's toxics", 1, 1, noFlags(listToxics)},
	}
}

// toxicFlags are the flags that "toxic add" and "toxic update" share.
type toxicFlags struct {
	flags      *pflag.FlagSet
	name       string
	toxicity   float32
	attributes []string
	duration   time.Duration
}

func newToxicFlags(flags *pflag.FlagSet, name string) *toxicFlags {
	f := &toxicFlags{flags: flags}
	flags.StringVarP(&f.name, "name", "n", "", name)
	flags.Float32Var(&f.toxicity, "toxicity", 1, "share of connections that it affects, 0 to 1; or --tox")
	flags.Float32Var(&f.toxicity, "tox", 1, "")
	flags.Lookup("tox").Hidden = true
	flags.StringArrayVarP(&f.attributes, "attribute", "a", nil, "an attribute as name=value; can be repeated")
	flags.DurationVar(&f.duration, "duration", 0, "remove it after this time, such as 500ms or 1m; 0 = never")
	return f
}

// json returns the attributes as an object; nil for none.
func (f *toxicFlags) json() (json.RawMessage, error) {
	if len(f.attributes) == 0 {
		return nil, nil
	}
	values := make(map[string]any)
	for _, a := range f.attributes {
		name, value, ok := strings.Cut(a, "=")
		if _, twice := values[name]; !ok || name == "" || twice {
			return nil, usagef("--attribute %q: must be name=value, such as latency=100, each name once", a)
		}
		values[name] = value
		if json.Valid([]byte(value)) {
			values[name] = json.RawMessage(value)
		}
	}
	return json.Marshal(values)
}

func setupToxicAdd(flags *pflag.FlagSet) action {
	f := newToxicFlags(flags, "the toxic's name; default <type>_<stream>")
	kind := flags.StringP("type", "t", "", "latency, bandwidth, slow_close, timeout, reset_peer, slicer, limit_data, packet_loss, corrupt, accept_delay, accept_refuse or noop")
	completion.Choices(flags, "type", "latency", "bandwidth", "slow_close", "timeout", "reset_peer", "slicer", "limit_data", "packet_loss", "corrupt", "accept_delay", "accept_refuse", "noop")
	up := flags.BoolP("upstream", "u", false, "on data to the upstream")
	down := flags.BoolP("downstream", "d", false, "on data to the client; the default")
	return func(ctx context.Context, s *session, args []string) error {
		if *up && *down {
			return usagef("--upstream and --downstream: give one of them, because a toxic has one direction")
		}
		if *kind == "" {
			return usagef("--type is required")
		}
		attributes, err := f.json()
		if err != nil {
			return err
		}
		t := chaos.Toxic{Name: f.name, Type: *kind, Toxicity: &f.toxicity, Attributes: attributes, DurationMS: milliseconds(f.duration)}
		if *up {
			t.Stream = "upstream"
		}
		added, err := chaos.Do(ctx, s.client, chaos.AddToxic{Link: args[0], Toxic: t})
		if err != nil {
			return err
		}
		return s.answer(added, "Added %s %s toxic '%s' on proxy '%s'", added.Stream, added.Type, added.Name, args[0])
	}
}

func setupToxicUpdate(flags *pflag.FlagSet) action {
	f := newToxicFlags(flags, "name of the toxic")
	return func(ctx context.Context, s *session, args []string) error {
		if f.name == "" {
			return usagef("--name is required: give the name of the toxic")
		}
		attributes, err := f.json()
		if err != nil {
			return err
		}
		u := chaos.UpdateToxic{Link: args[0], Name: f.name, Attributes: attributes}
		if flags.Changed("toxicity") || flags.Changed("tox") {
			u.Toxicity = &f.toxicity
		}
		if flags.Changed("duration") {
			ms := milliseconds(f.duration)
			u.DurationMS = &ms
		}
		t, err := chaos.Do(ctx, s.client, u)
		if err != nil {
			return err
		}
		return s.answer(t, "Updated toxic '%s' on proxy '%s'", t.Name, args[0])
	}
}

func setupToxicRemove(flags *pflag.FlagSet) action {
	name := flags.StringP("name", "n", "", "name of the toxic")
	return func(ctx context.Context, s *session, args []string) error {
		if *name == "" {
			return usagef("--name is required: give the name of the toxic")
		}
		if _, err := chaos.Do(ctx, s.client, chaos.RemoveToxic{Link: args[0], Name: *name}); err != nil {
			return err
		}
		return s.done("Removed toxic '%s' on proxy '%s'", *name, args[0])
	}
}

func listToxics(ctx context.Context, s *session, args []string) error {
	p, err := s.client.Proxy(ctx, args[0])
	if err != nil {
		return err
	}
	return s.list(p.Toxics, toxicRows(p.Toxics))
}

func toxicRows(toxics []chaos.Toxic) [][]string {
	rows := [][]string{{"TOXIC", "TYPE", "STREAM", "TOXICITY", "ATTRIBUTES", "ENDS IN"}}
	for _, t := range toxics {
		share := strconv.FormatFloat(float64(*t.Toxicity), 'g', 4, 32)
		rows = append(rows, []string{t.Name, t.Type, t.Stream, share, fields(t.Attributes), untilRemoved(t.ExpiresMS)})
	}
	return rows
}

// fields formats a JSON object as name=value pairs, in their original order. It returns any other JSON value unchanged.
func fields(object json.RawMessage) string {
	d := json.NewDecoder(strings.NewReader(string(object)))
	if open, err := d.Token(); err != nil || open != json.Delim('{') {
		return string(object)
	}
	var shown []string
	for d.More() {
		name, err := d.Token()
		var value json.RawMessage
		if err == nil {
			err = d.Decode(&value)
		}
		if err != nil {
			return string(object)
		}
		shown = append(shown, fmt.Sprintf("%v=%s", name, word(value)))
	}
	return strings.Join(shown, " ")
}

// word removes the quotes of a string that needs none.
func word(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) == nil && !strings.ContainsAny(text, " \t\n\"") {
		return cmp.Or(text, `""`)
	}
	return string(value)
}
