package main

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/plan"
	"whitewater/pkg/harness/labnode"
	"whitewater/pkg/harness/scenario"
	"whitewater/pkg/harness/system"
	"whitewater/scenarios"
)

// named is a scenario to run. It comes from the catalogue or from a file.
type named struct {
	*scenario.Scenario
	file string // its path as given; empty: from the catalogue

	optional bool // the user has not named it, so it is left out if it cannot run

	settings string   // flags that change it, as in " --set heartbeat-interval=80ms"
	values   []string // value of each setting, in a sweep
	folder   string   // name of its subfolder in the folder of the whole run; "": the scenario's name
}

// choose returns the scenarios that args name, or the whole catalogue. Its error lists everything that is wrong with args.
func choose(args []string) ([]named, error) {
	all, err := scenario.Catalogue(scenarios.Files)
	if err != nil {
		return nil, err
	}
	var chosen []named
	if len(args) == 0 {
		return partOf(all, ""), nil
	}
	var problems []error
	seen := map[string]bool{}
	for _, arg := range args {
		found, err := find(all, arg)
		if err != nil {
			problems = append(problems, err)
			continue
		}
		for _, s := range found {
			if seen[s.Name] {
				problems = append(problems, fmt.Errorf("scenario %s is given twice: name it once", s.Name))
			}
			seen[s.Name] = true
			chosen = append(chosen, s)
		}
	}
	if len(problems) > 0 {
		return nil, &exit{exitUsage, errors.Join(problems...)}
	}
	return chosen, nil
}

// chooseSeed chooses a seed unless one is given.
func (f *runFlags) chooseSeed() {
	for f.seed == 0 {
		f.seed = uint64(rand.Uint32()) // 32 bits are easier to copy
	}
}

// suited returns the scenarios that can run with a system. It is an error if one that the user has named cannot.
func suited(sys *system.System, all []named, byName bool) (chosen []named, err error) {
	for _, s := range all {
		if missing := s.Missing(sys); len(missing) == 0 {
			chosen = append(chosen, s)
		} else if byName {
			return nil, usage("%s cannot run with %s: it needs %s", s.Name, sys.Name, strings.Join(missing, ", and "))
		}
	}
	return chosen, nil
}

// completeNames returns the catalogue's scenario names for shell completion. The shell can also complete file names.
func completeNames(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	all, err := scenario.Catalogue(scenarios.Files)
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	var names []cobra.Completion
	for _, s := range all {
		names = append(names, s.Name)
	}
	return names, cobra.ShellCompDirectiveDefault
}

// completeSystem completes the first argument with the systems that come with the harness, and later arguments with scenarios.
func completeSystem(cmd *cobra.Command, args []string, begun string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) == 0 && !cmd.Flags().Changed("lab") && !cmd.Flags().Changed("maelstrom") {
		return systemNames(), cobra.ShellCompDirectiveDefault
	}
	return completeNames(cmd, args, begun)
}

// partOf returns the scenarios of a part of the course's lab. If part is "", it returns the scenarios that are not in the lab.
func partOf(all []*scenario.Scenario, part string) []named {
	var chosen []named
	for _, s := range all {
		if s.Part == part {
			chosen = append(chosen, named{Scenario: s})
		}
	}
	return chosen
}

// find returns the scenario that arg names. If arg names a part of the lab, it returns all scenarios of that part.
func find(all []*scenario.Scenario, arg string) ([]named, error) {
	if part := labnode.Part(arg); part != "" {
		return partOf(all, part), nil
	}
	if strings.ContainsRune(arg, '/') || strings.HasSuffix(arg, ".yaml") {
		text, err := os.ReadFile(arg)
		if err != nil {
			return nil, err
		}
		s, err := scenario.Parse(arg, text)
		return []named{{Scenario: s, file: arg}}, err
	}
	i := slices.IndexFunc(all, func(s *scenario.Scenario) bool { return s.Name == plan.CurrentName(arg) })
	if i < 0 {
		return nil, fmt.Errorf("no scenario is called %q: %s list shows their names; the path of a file must end in .yaml", arg, program())
	}
	return []named{{Scenario: all[i]}}, nil
}
