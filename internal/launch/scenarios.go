package launch

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/base/typo"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/plan"
	"whitewater/internal/system"
	"whitewater/scenarios"
)

// Scenario is a scenario to run. It comes from the catalogue or from a file.
type Scenario struct {
	*plan.Plan
	File string // its path as given; empty: from the catalogue

	Own      bool // the user wrote it, so it may never reach a verdict
	Named    bool // the user has asked for this very one, so it is a mistake if it cannot run
	Optional bool // the user has named nothing

	settings string   // flags that change it, as in " --set heartbeat-interval=80ms"
	values   []string // value of each setting, in a sweep
	folder   string   // name of its subfolder in the folder of the whole run; "": the scenario's name
}

// Arg returns the argument that names the scenario.
func (s Scenario) Arg() string { return cmp.Or(s.File, s.Name) }

// Choose returns the scenarios that args name, or the whole catalogue. Its error lists everything that is wrong with args.
func Choose(args []string) ([]Scenario, error) {
	all, err := plan.Catalogue(scenarios.Files)
	if err != nil {
		return nil, err
	}
	var chosen []Scenario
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
		return nil, shell.Usage("%w", errors.Join(problems...))
	}
	return chosen, nil
}

// partOf returns the scenarios of a part of the course's lab. If part is "", it returns the scenarios that run by default.
func partOf(all []*plan.Plan, part string) []Scenario {
	var chosen []Scenario
	for _, s := range all {
		if s.Part == part && !plan.LimitsErrors(s) {
			chosen = append(chosen, Scenario{Plan: s, Optional: part == ""})
		}
	}
	return chosen
}

// find returns the scenario that arg names. If arg names a part of the lab, it returns all scenarios of that part.
func find(all []*plan.Plan, arg string) ([]Scenario, error) {
	if part := labnode.Part(arg); part != "" {
		return partOf(all, part), nil
	}
	if strings.ContainsRune(arg, '/') || strings.HasSuffix(arg, ".yaml") {
		text, err := ReadDescription(arg)
		if err != nil {
			return nil, err
		}
		s, err := plan.Parse(arg, text)
		return []Scenario{{Plan: s, File: arg, Own: true, Named: true}}, err
	}
	i := slices.IndexFunc(all, func(s *plan.Plan) bool { return s.Name == plan.CurrentName(arg) })
	if i < 0 {
		return nil, unknownScenario(all, arg)
	}
	return []Scenario{{Plan: all[i], Named: true}}, nil
}

func unknownScenario(all []*plan.Plan, name string) error {
	var names []string
	for _, s := range all {
		names = append(names, s.Name)
	}
	advice := fmt.Sprintf("%s list shows their names; the path of a file must end in .yaml", shell.Program())
	if guess := typo.Guess(name, names); guess != "" {
		advice = guess + " " + advice
	}
	return fmt.Errorf("no scenario is called %q: %s", name, advice)
}

// keepSupported keeps the scenarios that the system supports, as the choices change them, and prints why the others do not run.
func (s *Launcher) keepSupported(all []Scenario, out io.Writer) error {
	all, err := vary(all, s.Settings)
	if err != nil {
		return err
	}
	left := map[string][]string{} // names of unsupported scenarios, by what the system lacks
	var reasons, needLoad []string
	for _, one := range all {
		one.Plan = s.change(*one.Plan)
		missing := s.lacks(*one.Plan)
		if len(missing) == 0 && !one.Named && s.lacksLoad(one) {
			needLoad = append(needLoad, one.Name)
			continue
		}
		if len(missing) == 0 {
			s.Scenarios = append(s.Scenarios, one)
			continue
		}
		if one.Named {
			return shell.Usage("%s cannot run with %s: it needs %s", one.Name, s.System.Name, strings.Join(missing, ", and "))
		}
		if left[missing[0]] == nil {
			reasons = append(reasons, missing[0])
		}
		left[missing[0]] = append(left[missing[0]], one.Name)
	}
	if len(s.Scenarios) == 0 {
		return shell.Usage("no scenario can run with %s", s.System.Name)
	}
	for _, reason := range reasons {
		fmt.Fprintf(out, "not run, because %s does not have %s: %s\n", s.System.Name, reason, Some(left[reason]))
	}
	if len(needLoad) > 0 {
		fmt.Fprintf(out, "not run, because their faults need a load to act on: %s\n", Some(needLoad))
	}
	return s.announceProxy(out)
}

// lacksLoad reports whether the faults of a scenario will probably meet nothing, because the system has no load.
func (s *Launcher) lacksLoad(one Scenario) bool {
	return s.System.Has(system.NoLoad) && plan.NeedsActivity(one.Plan, s.System)
}

// lacks returns the features that a scenario needs and that the system does not have on this machine.
func (s *Launcher) lacks(p plan.Plan) []string {
	if s.Driver != nil {
		p.Load.Workload = "" // Missing would check it against the system file's driver
	}
	missing := append(p.Missing(s.System), s.lacksTemplate(p.Load.Template)...)
	if err := p.ClockError(s.System); err != nil {
		missing = append(missing, fmt.Sprintf("a clock that can be moved (%v)", err))
	}
	return missing
}

// keepInstalled keeps the scenarios whose program is there, and prints one line about the others.
func (s *Launcher) keepInstalled(out io.Writer) error {
	var kept []Scenario
	var left []string
	absent := s.Programs.lackMutants(s.System)
	for _, one := range s.Scenarios {
		switch {
		case absent == "" || !one.NeedsMutants():
			kept = append(kept, one)
		case one.Named:
			return shell.Usage("%s needs %s", one.Name, absent)
		case !slices.Contains(left, one.Name): // a sweep repeats scenarios
			left = append(left, one.Name)
		}
	}
	if s.Scenarios = kept; len(kept) == 0 {
		return shell.Usage("all these scenarios need %s", absent)
	}
	if len(left) > 0 {
		fmt.Fprintf(out, "not run: %s; they need %s\n", Some(left), absent)
	}
	return nil
}

// CanRun reports whether New would keep a scenario.
func (s *Launcher) CanRun(p *plan.Plan) bool {
	return len(s.lacks(*p)) == 0 && (!p.NeedsMutants() || s.Programs.lackMutants(s.System) == "")
}

// Some lists the first few names, and says how many more there are.
func Some(names []string) string {
	const most = 3
	if len(names) <= most+1 {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %s", strings.Join(names[:most], ", "), plural.Count(len(names)-most, "more scenario"))
}
