package ctl

import (
	"context"
	"strconv"
	"strings"

	"whitewater/pkg/chaos"
)

func triggerCommands() []command {
	return []command{
		{"trigger add|a", "FILE", "add the trigger in a body of POST /triggers; - is standard input", 1, 1, noFlags(addTrigger)},
		{"trigger remove|r|delete|d", "NAME", "remove a trigger", 1, 1, noFlags(removeTrigger)},
		{"trigger list|l|li|ls", "", "list the triggers and how often they fired", 0, 0, noFlags(listTriggers)},
	}
}

func addTrigger(ctx context.Context, s *session, args []string) error {
	var t chaos.AddTrigger
	if err := s.read(args[0], &t); err != nil {
		return err
	}
	added, err := chaos.Do(ctx, s.client, t)
	if err != nil {
		return err
	}
	defer s.noteMisses(ctx)
	return s.answer(added, "Added trigger '%s' on %s", added.Name, shown(added.Links))
}

func removeTrigger(ctx context.Context, s *session, args []string) error {
	if _, err := chaos.Do(ctx, s.client, chaos.RemoveTrigger{Name: args[0]}); err != nil {
		return err
	}
	return s.done("Removed trigger '%s'", args[0])
}

func listTriggers(ctx context.Context, s *session, _ []string) error {
	all, err := s.client.Triggers(ctx)
	if err != nil {
		return err
	}
	rows := [][]string{{"TRIGGER", "KIND", "METHOD", "MATCH", "PHASE", "MATCHES", "FIRED", "FAILED", "LINKS"}}
	for _, t := range all {
		rows = append(rows, []string{
			t.Name, t.When.Kind, t.When.Method, t.When.Match, t.Phase, strconv.FormatUint(t.Matches, 10),
			strconv.FormatUint(t.Fired, 10), strconv.FormatUint(t.Failed, 10), strings.Join(t.Links, ","),
		})
	}
	defer s.noteMisses(ctx)
	return s.list(all, rows)
}
