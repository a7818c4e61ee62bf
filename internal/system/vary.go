package system

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/yamlfile"
)

// Setting is another way to run a system, under which it keeps all its promises. A scenario can switch it on, and a hunt does so at random.
type Setting struct {
	Args []string `yaml:"args"` // further arguments of each node
	// Failover is how long a failover takes with this setting. Faults of a hunt last accordingly. It promises nothing.
	Failover yamlfile.Duration `yaml:"failover"`
	Nodes    int               `yaml:"nodes"` // 0: as many as without it

	Env     map[string]string `yaml:"env"`     // further variables, or other values
	Service yamlfile.Words    `yaml:"service"` // the roles that get Args and Env; default: see [Setting.Roles]
}

const settingPrefix = "vary."

// HasSetting returns the ability to run with a setting, such as vary.short-timeouts.
func HasSetting(name string) Ability { return Ability(settingPrefix + name) }

// Varied returns the system with some of its settings switched on. It ignores names that the system does not have.
func (s *System) Varied(names []string) *System {
	varied := *s
	for _, name := range names {
		setting := s.Vary[name]
		setting.apply(&varied)
		if setting.Nodes != 0 {
			varied.Nodes = setting.Nodes
		}
		if setting.Failover != 0 { // a shorter wait for a processor now upsets the nodes
			varied.Timers.Election.Default = yamlfile.Duration(electionTimeoutFor(time.Duration(setting.Failover)))
		}
	}
	return &varied
}

// apply gives a copy of a system the arguments and the variables. It changes nothing that the copy shares with its original.
func (t Setting) apply(s *System) {
	with := func(env map[string]string) map[string]string {
		if len(t.Env) == 0 {
			return env
		}
		all := map[string]string{}
		maps.Copy(all, env)
		maps.Copy(all, t.Env)
		return all
	}
	names, _ := t.Roles(s) // validateSettings reports the error
	if len(names) == 0 {
		if s.Command = slices.Concat(s.Command, t.Args); !s.Roles.areServices() {
			s.Env = with(s.Env)
		}
	}
	s.Roles = slices.Clone(s.Roles)
	for i, r := range s.Roles {
		if slices.Contains(names, r.Name) {
			s.Roles[i].Args, s.Roles[i].Env = slices.Concat(r.Args, t.Args), with(r.Env)
		} else if len(names) == 0 && !(s.Roles.areServices() && r.hasOwnProgram()) {
			s.Roles[i].Env = with(r.Env)
		}
	}
}

// Roles returns the roles that the setting changes; none: it changes the command at the top of the file. Without Service and without
// that command, these are the services that elect a leader, or else all that faults hit. They must then run the same program.
func (t Setting) Roles(s *System) ([]string, error) {
	names := []string(t.Service)
	if len(names) == 0 && len(s.Command) == 0 && s.Roles.areServices() {
		programs := map[string]bool{}
		for _, r := range s.Roles {
			if own := s.as(r); own.showsOwnLeader() || !s.ShowsLeader() && r.IsExposed() {
				names, programs[own.program()] = append(names, r.Name), true
			}
		}
		if len(programs) != 1 {
			return nil, fmt.Errorf("the services run different programs: name a service, from %s", yamlfile.Join(s.Roles.Names()))
		}
	}
	for _, name := range names {
		switch r := s.Roles.Named(name); {
		case len(s.Roles) == 0:
			return nil, fmt.Errorf("%s has no services: name none", s.Name)
		case r.Name == "":
			return nil, fmt.Errorf("unknown service %q: choose from %s", name, yamlfile.Join(s.Roles.Names()))
		case len(t.Args) > 0 && dropsArgs(slices.Concat(words(s.as(r).Entrypoint), s.as(r).Command)):
			return nil, fmt.Errorf(`%s runs a shell, which would drop further arguments: pass them on, as in [sh, -c, 'exec server "$@"', sh]`, name)
		}
	}
	return names, nil
}

// program returns the image, and the command up to its first option.
func (s *System) program() string {
	text, _, _ := strings.Cut(strings.Join(slices.Concat([]string{s.ImageName()}, words(s.Entrypoint), s.Command), " "), " -")
	return text
}

// dropsArgs reports whether a command ends with a script for a shell. The next word would only become the script's name.
func dropsArgs(command []string) bool {
	n := len(command)
	return n >= 3 && slices.Contains([]string{"sh", "ash", "bash", "dash"}, path.Base(command[0])) &&
		strings.HasPrefix(command[n-2], "-") && strings.HasSuffix(command[n-2], "c") && (n == 3 || strings.HasPrefix(command[1], "-"))
}

func validateSettings(s *System, v yamlfile.Value) {
	for name, setting := range s.Vary {
		at := v.At(name)
		if !systemName.MatchString(name) {
			at.Wrong("%q: use lower-case words joined by dashes, such as short-timeouts", name)
		}
		if len(setting.Args)+len(setting.Env) == 0 && !at.At("nodes").Given() {
			at.Wrong("changes nothing: give it args, env or nodes")
		}
		if nodes := at.At("nodes"); nodes.Given() {
			nodes.Between(setting.Nodes, s.LeastNodes(), MaxNodes(s))
		}
		validateWords(s, at.At("args"), setting.Args)
		validateEnv(s, at.At("env"), setting.Env)
		if _, err := setting.Roles(s); err != nil && len(setting.Args)+len(setting.Env) > 0 {
			at.Unresolved("%v", err)
		}
	}
}
