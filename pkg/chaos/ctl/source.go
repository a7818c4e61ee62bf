package ctl

import (
	"context"
	"strconv"

	"whitewater/pkg/chaos"
)

func sourceCommands() []command {
	return []command{
		{"source set|s", "NAME PID", "name a node's process, so links of several sources can share an address", 2, 2, noFlags(setSource)},
		{"source remove|r|delete|d", "NAME", "remove a source", 1, 1, noFlags(removeSource)},
		{"source list|l|li|ls", "", "list the sources", 0, 0, noFlags(listSources)},
	}
}

func setSource(ctx context.Context, s *session, args []string) error {
	pid, err := strconv.Atoi(args[1])
	if err != nil {
		return usagef("PID %q: must be a whole number", args[1])
	}
	made, err := chaos.Do(ctx, s.client, chaos.PutSource{Name: args[0], PID: pid})
	if err != nil {
		return err
	}
	return s.answer(made, "Source '%s' is process %d (%s)", made.Name, made.PID, made.Command)
}

func removeSource(ctx context.Context, s *session, args []string) error {
	if _, err := chaos.Do(ctx, s.client, chaos.RemoveSource{Name: args[0]}); err != nil {
		return err
	}
	return s.done("Removed source '%s'", args[0])
}

func listSources(ctx context.Context, s *session, _ []string) error {
	all, err := s.client.Sources(ctx)
	if err != nil {
		return err
	}
	rows := [][]string{{"SOURCE", "PID", "COMMAND", "STATE"}}
	for _, source := range all {
		state := "running"
		if source.Ended {
			state = "ended"
		}
		rows = append(rows, []string{source.Name, strconv.Itoa(source.PID), source.Command, state})
	}
	return s.list(all, rows)
}
