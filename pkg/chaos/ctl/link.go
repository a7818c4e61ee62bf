package ctl

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"whitewater/pkg/chaos"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/link"
)

func linkCommands() []command {
	return []command{
		{"list|l|li|ls", "", "list the links and all faults that are active on them", 0, 0, noFlags(list)},
		{"inspect|i|ins", "NAME", "show a link, its toxics and its message faults", 1, 1, noFlags(inspect)},
		{"create|c|new", "NAME", "create a link", 1, 1, setupCreate},
		{"toggle|tog", "NAME", "enable a disabled link, disable an enabled one", 1, 1, noFlags(toggle)},
		{"enable", "NAME", "make a link accept connections", 1, 1, noFlags(enable)},
		{"disable", "NAME", "close the connections of a link and refuse new ones", 1, 1, noFlags(disable)},
		{"delete|d", "NAME", "delete a link", 1, 1, noFlags(deleteLink)},
		{"connections", "NAME", "list a link's connections and the active toxics on each", 1, 1, noFlags(connections)},
	}
}

// noFlags returns the setup of a command without flags of its own.
func noFlags(do action) func(*pflag.FlagSet) action {
	return func(*pflag.FlagSet) action { return do }
}

func list(ctx context.Context, s *session, _ []string) error {
	links, err := s.client.Proxies(ctx)
	if err != nil {
		return err
	}
	if s.json {
		return s.encode(links)
	}
	active, err := s.activeFaults(ctx)
	if err != nil {
		return err
	}
	rows := [][]string{{"NAME", "LISTEN", "UPSTREAM", "STATE", "PROTOCOL", "SOURCE", "TARGET", "TOXICS"}}
	for _, name := range slices.Sorted(maps.Keys(links)) {
		p := links[name]
		rows = append(rows, []string{p.Name, p.Listen, p.Upstream, state(p), protocol(p), p.Source, p.Target, toxicNames(p.Toxics)})
	}
	defer s.noteMisses(ctx)
	return s.list(links, withFaults(rows, active.byLink()))
}

// withFaults adds a last column to the table of links if any has a fault. Scripts rely on one row for each link.
func withFaults(rows [][]string, faults map[string][]string) [][]string {
	if len(faults) == 0 {
		return rows
	}
	wider := [][]string{append(rows[0], "FAULTS")}
	for _, row := range rows[1:] {
		wider = append(wider, append(row, strings.Join(faults[row[0]], "; ")))
	}
	return wider
}

func state(p chaos.Proxy) string {
	if p.Enabled {
		return "enabled"
	}
	return "disabled"
}

func protocol(p chaos.Proxy) string {
	if p.Protocol == chaos.ProtocolBytes {
		return "bytes"
	}
	return p.Protocol
}

func toxicNames(toxics []chaos.Toxic) string {
	var names []string
	for _, t := range toxics {
		names = append(names, t.Name)
	}
	return strings.Join(names, ",")
}

func inspect(ctx context.Context, s *session, args []string) error {
	p, err := s.client.Proxy(ctx, args[0])
	if err != nil {
		return err
	}
	if s.json {
		return s.encode(p)
	}
	faults, err := s.client.LinkFaults(ctx, args[0])
	if err != nil {
		return err
	}
	text := aligned([][]string{
		{"Name:", p.Name},
		{"Listen:", p.Listen},
		{"Upstream:", p.Upstream},
		{"State:", state(p)},
		{"Protocol:", protocol(p)},
		{"Source:", p.Source},
		{"Target:", p.Target},
	})
	if len(p.Toxics) > 0 {
		text += "\n" + aligned(toxicRows(p.Toxics))
	}
	if len(faults) > 0 {
		text += "\n" + aligned(faultRows(map[string][]fault.Fault{p.Name: faults}))
	}
	_, err = fmt.Fprint(s.out, text)
	return err
}

func setupCreate(flags *pflag.FlagSet) action {
	var p chaos.Proxy
	flags.StringVarP(&p.Listen, "listen", "l", "127.0.0.1:0", "address to listen on; port 0 takes a free port; an empty host means loopback")
	flags.StringVarP(&p.Upstream, "upstream", "u", "", "address to connect to; port 0 means that it is not known yet")
	flags.StringVar(&p.Protocol, "protocol", "", "empty for bytes, or "+chaos.ProtocolMsgpackRPC)
	flags.StringVar(&p.Source, "source", "", "the node that calls through the link")
	flags.StringVar(&p.Target, "target", "", "the node behind the upstream")
	disabled := flags.Bool("disabled", false, "do not listen yet")
	return func(ctx context.Context, s *session, args []string) error {
		p.Name, p.Enabled = args[0], !*disabled
		made, err := chaos.Do(ctx, s.client, chaos.Create(p))
		if err != nil {
			return err
		}
		return s.answer(made, "Created new proxy %s, listening on %s", made.Name, made.Listen)
	}
}

func toggle(ctx context.Context, s *session, args []string) error {
	p, err := s.client.Proxy(ctx, args[0])
	if err != nil {
		return err
	}
	return setEnabled(ctx, s, args[0], !p.Enabled)
}

func enable(ctx context.Context, s *session, args []string) error {
	return setEnabled(ctx, s, args[0], true)
}

func disable(ctx context.Context, s *session, args []string) error {
	return setEnabled(ctx, s, args[0], false)
}

func setEnabled(ctx context.Context, s *session, name string, enabled bool) error {
	p, err := chaos.Do(ctx, s.client, chaos.Update{Link: name, Enabled: &enabled})
	if err != nil {
		return err
	}
	return s.answer(p, "Proxy %s is now %s", p.Name, state(p))
}

func deleteLink(ctx context.Context, s *session, args []string) error {
	if _, err := chaos.Do(ctx, s.client, chaos.Delete{Link: args[0]}); err != nil {
		return err
	}
	return s.done("Deleted proxy %s", args[0])
}

func connections(ctx context.Context, s *session, args []string) error {
	all, err := s.client.Connections(ctx, args[0])
	if err != nil {
		return err
	}
	rows := [][]string{{"NUMBER", "CLIENT", "UPSTREAM", "AGE", "BYTES UP", "BYTES DOWN", "HELD", "TOXICS UP", "TOXICS DOWN", "PROCESS"}}
	for _, c := range all {
		age := time.Duration(c.AgeMS) * time.Millisecond
		rows = append(rows, []string{
			strconv.FormatUint(c.Number, 10), c.ClientAddress, c.UpstreamAddress, age.String(),
			strconv.FormatUint(c.Upstream.SentBytes, 10), strconv.FormatUint(c.Downstream.SentBytes, 10),
			strconv.FormatInt(c.Upstream.HeldBytes+c.Downstream.HeldBytes, 10),
			strings.Join(append(c.Accept, c.Upstream.Toxics...), ","), strings.Join(c.Downstream.Toxics, ","), process(c),
		})
	}
	return s.list(all, rows)
}

// process returns the process that opened a connection; "" if the proxy did not look for it.
func process(c link.Connection) string {
	if c.Caller == nil {
		return ""
	}
	return fmt.Sprintf("%s:%d", c.Caller.Command, c.Caller.PID)
}
