package ctl

import (
	"context"
	"fmt"
	"slices"
)

// partitionMeant returns the partition with this name, or else the one that isolates the node with this name.
func partitionMeant(ctx context.Context, s *session, name string) (string, error) {
	all, err := s.client.Partitions(ctx)
	if err != nil {
		return "", err
	}
	var active, isolating, aloneOpposite []string
	for _, p := range all {
		active = append(active, p.Name)
		switch {
		case len(p.Groups) != 2:
		case slices.Equal(p.Groups[0], []string{name}):
			isolating = append(isolating, p.Name)
		case slices.Equal(p.Groups[1], []string{name}):
			aloneOpposite = append(aloneOpposite, p.Name)
		}
	}
	if len(isolating) == 0 {
		isolating = aloneOpposite
	}
	switch {
	case len(active) == 0, slices.Contains(active, name):
		return name, nil
	case len(isolating) == 1:
		return isolating[0], nil
	case len(isolating) > 1:
		return "", fmt.Errorf("several partitions isolate %s: give one of %q, or --all", name, isolating)
	}
	return "", fmt.Errorf("partition not found: %s; give one of %q, or --all", name, active)
}
