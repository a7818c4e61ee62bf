package ctl

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/internal/base/plural"
	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/completion"
)

func faultCommands() []command {
	return []command{
		{"fault|f add|a", "[LINK…]", "add a message fault to links: those named, --all, or --from and --to", 0, -1, setupFaultAdd},
		{"fault|f remove|r|delete|d", "NAME", "remove a message fault", 1, 1, setupFaultRemove},
		{"fault|f list|l|li|ls", "[LINK]", "list message faults", 0, 1, noFlags(listFaults)},
		{"fault|f release", "NAME", "release the messages that a hold fault keeps", 1, 1, setupFaultRelease},
		{"preset add|a", "NAME [LINK…]", "add a preset to links: those named, --all, or --from and --to", 1, -1, setupPresetAdd},
		{"preset remove|r|delete|d", "NAME", "remove a preset", 1, 1, noFlags(removePreset)},
		{"preset list|l|li|ls", "", "list the presets", 0, 0, noFlags(listPresets)},
	}
}

// targetFlags select links.
type targetFlags struct {
	all      bool
	from, to []string
}

func newTargetFlags(flags *pflag.FlagSet) *targetFlags {
	f := &targetFlags{}
	flags.BoolVar(&f.all, "all", false, "on every link that carries messages")
	flags.StringSliceVar(&f.from, "from", nil, "on the links whose source is one of these nodes or groups, comma-separated")
	flags.StringSliceVar(&f.to, "to", nil, "on the links whose target is one of these")
	return f
}

func (f *targetFlags) targets(links []string) chaos.Targets {
	return chaos.Targets{Links: links, All: f.all, From: f.from, To: f.to}
}

func setupFaultAdd(flags *pflag.FlagSet) action {
	on := newTargetFlags(flags)
	f := fault.Fault{Probability: new(1.0)}
	flags.StringVarP(&f.Name, "name", "n", "", "the fault's name; default <type>_<kind>")
	flags.StringVarP(&f.Type, "type", "t", "", "drop, delay, error, duplicate, reorder, hold or corrupt")
	flags.StringVar(&f.Kind, "kind", "", "request (default) or response")
	completion.Choices(flags, "type", "drop", "delay", "error", "duplicate", "reorder", "hold", "corrupt")
	completion.Choices(flags, "kind", "request", "response")
	flags.StringVar(&f.Method, "method", "", "only this method, such as Raft.RequestVote")
	flags.StringVar(&f.Match, "match", "", "only messages whose body matches this expression, such as 'Term > 3 && len(Entries) > 0'")
	flags.Float64Var(f.Probability, "probability", 1, "share of the messages that it affects, 0 to 1")
	flags.Uint64Var(&f.Nth, "nth", 0, "only the n-th matching message of each link, from 1")
	flags.Uint64Var(&f.Count, "count", 0, "at most this many messages of each link; 0 = no limit")
	delay := flags.Duration("delay", 0, "for delay: how long messages wait; for duplicate: how long after the request the copy follows")
	jitter := flags.Duration("jitter", 0, "random variation of the delay")
	flags.StringVar(&f.Distribution, "distribution", "", "distribution of the jitter; default uniform")
	flags.IntVar(&f.Copies, "copies", 0, "for duplicate: number of copies; default 1")
	flags.IntVar(&f.Window, "window", 0, "for reorder: number of messages to collect; default 4")
	window := flags.Duration("window-time", 0, "for reorder: longest time to collect; default 100ms")
	flags.StringVar(&f.Field, "field", "", "for corrupt: a field of the body")
	value := flags.String("value", "", "for corrupt: the new value, in JSON; default: flip one bit")
	duration := flags.Duration("duration", 0, "remove it after this time, such as 500ms or 1m; 0 = never")
	return func(ctx context.Context, s *session, args []string) error {
		f.DelayMS, f.JitterMS, f.WindowMS = fraction(*delay), fraction(*jitter), fraction(*window)
		f.DurationMS = milliseconds(*duration)
		if *value != "" {
			if !json.Valid([]byte(*value)) {
				return usagef("--value %q: must be JSON, so a string needs its own quotes", *value)
			}
			f.Value = json.RawMessage(*value)
		}
		added, err := chaos.Do(ctx, s.client, chaos.AddFault{Targets: on.targets(args), Fault: f})
		if err != nil {
			return err
		}
		defer s.noteMisses(ctx)
		return s.answer(chaos.AffectedLinks{Links: added.Links}, "Added fault '%s' on %s", added.Fault.Name, shown(added.Links))
	}
}

// fraction converts d to milliseconds.
func fraction(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// shown joins the names of links with commas.
func shown(links []string) string { return strings.Join(links, ", ") }

func setupFaultRemove(flags *pflag.FlagSet) action {
	link := flags.String("link", "", "only from this link; default: from every link that has it")
	return func(ctx context.Context, s *session, args []string) error {
		removed, err := chaos.Do(ctx, s.client, chaos.RemoveFault{Link: *link, Name: args[0]})
		if err != nil {
			return err
		}
		return s.answer(removed, "Removed fault '%s' from %s", args[0], shown(removed.Links))
	}
}

func listFaults(ctx context.Context, s *session, args []string) error {
	if len(args) == 1 {
		faults, err := s.client.LinkFaults(ctx, args[0])
		if err != nil {
			return err
		}
		defer s.noteMisses(ctx)
		return s.list(faults, faultRows(map[string][]fault.Fault{args[0]: faults}))
	}
	all, err := s.client.Faults(ctx)
	if err != nil {
		return err
	}
	defer s.noteMisses(ctx)
	return s.list(all, faultRows(all))
}

func faultRows(all map[string][]fault.Fault) [][]string {
	rows := [][]string{{"LINK", "FAULT", "TYPE", "KIND", "METHOD", "PROBABILITY", "DELAY", "MATCHED", "APPLIED", "HOLDING", "ENDS IN"}}
	for _, link := range slices.Sorted(maps.Keys(all)) {
		for _, f := range all[link] {
			rows = append(rows, []string{
				link, f.Name, f.Type, f.Kind, f.Method, strconv.FormatFloat(*f.Probability, 'g', 4, 64), delayOf(f),
				strconv.FormatUint(f.Matched, 10), strconv.FormatUint(f.Applied, 10), strconv.Itoa(f.Holding), untilRemoved(f.ExpiresMS),
			})
		}
	}
	return rows
}

func delayOf(f fault.Fault) string {
	if f.DelayMS == 0 && f.JitterMS == 0 {
		return ""
	}
	ms := func(v float64) string { return strconv.FormatFloat(v, 'g', 6, 64) + "ms" }
	if f.JitterMS == 0 {
		return ms(f.DelayMS)
	}
	return ms(f.DelayMS) + "±" + ms(f.JitterMS)
}

func setupFaultRelease(flags *pflag.FlagSet) action {
	link := flags.String("link", "", "only on this link; default: on every link that has the hold")
	count := flags.Int("count", 0, "number of messages to release, oldest first; 0 = all")
	return func(ctx context.Context, s *session, args []string) error {
		released, err := chaos.Do(ctx, s.client, chaos.Release{Link: *link, Name: args[0], Count: *count})
		if err != nil {
			return err
		}
		where := ""
		if len(released.Links) > 0 {
			where = " on " + shown(released.Links)
		}
		return s.answer(released, "Released %s%s", plural.Count(released.Released, "message"), where)
	}
}

func setupPresetAdd(flags *pflag.FlagSet) action {
	on := newTargetFlags(flags)
	return func(ctx context.Context, s *session, args []string) error {
		p, err := chaos.Do(ctx, s.client, chaos.AddPreset{Name: args[0], Targets: on.targets(args[1:])})
		if err != nil {
			return err
		}
		return s.answer(p, "Added preset '%s' on %s", p.Name, shown(p.Links))
	}
}

func removePreset(ctx context.Context, s *session, args []string) error {
	p, err := chaos.Do(ctx, s.client, chaos.RemovePreset{Name: args[0]})
	if err != nil {
		return err
	}
	return s.answer(p, "Removed preset '%s' from %s", p.Name, shown(p.Links))
}

func listPresets(ctx context.Context, s *session, _ []string) error {
	presets, err := s.client.Presets(ctx)
	if err != nil {
		return err
	}
	rows := [][]string{{"PRESET", "FAULTS", "LINKS"}}
	for _, p := range presets {
		var faults []string
		for _, f := range p.Faults {
			faults = append(faults, f.Name)
		}
		rows = append(rows, []string{p.Name, strings.Join(faults, ","), strings.Join(p.Links, ",")})
	}
	return s.list(presets, rows)
}
