package system

import (
	"cmp"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver/registry"
)

// The names of processes that scenarios can use with any system.
const (
	MainProcess    = "main"   // the one that System.Command starts
	OtherProcesses = "others" // all of System.Processes
)

// Process is a program that runs on every node beside the main process, and starts when that is ready.
type Process struct {
	Command []string          `yaml:"command"`
	Env     map[string]string `yaml:"env"`   // in addition to the node's
	Ports   yamlfile.Words    `yaml:"ports"` // those of System.Ports on which this process listens
	Ready   Ready             `yaml:"ready"`
}

// Init is a command that prepares a node for its first start.
type Init struct {
	Run []string `yaml:"run"`
	// Repeat runs the command again until it succeeds, for one that needs another node. Otherwise its first failure ends the run.
	Repeat bool `yaml:"repeat"`
}

// ProcessNames returns MainProcess, and then the names of the other processes in order. Those of services are left out: see [System.Of].
func (s *System) ProcessNames() []string {
	return append([]string{MainProcess}, slices.Sorted(maps.Keys(s.Processes))...)
}

// Server returns the name of the process that clients call: the one that listens on the first port in their URL.
func (s *System) Server() string {
	ports := portsIn(s.Client.URL)
	for name, p := range s.Processes {
		if len(ports) > 0 && slices.Contains(p.Ports, ports[0]) {
			return name
		}
	}
	return MainProcess
}

// PortsOf returns the names of the ports on which a process listens.
func (s *System) PortsOf(process string) []string {
	if process != MainProcess {
		return s.Processes[process].Ports
	}
	ports := slices.Clone(s.Ports)
	for _, p := range s.Processes {
		ports = slices.DeleteFunc(ports, func(port string) bool { return slices.Contains(p.Ports, port) })
	}
	return ports
}

// Programs returns the programs that starting and watching the nodes needs, each once. Those that differ from node to node are left out,
// and so are those in images.
func (s *System) Programs() []string {
	var programs []string
	for _, p := range s.programs() {
		if !strings.Contains(p.name, "${") && !slices.Contains(programs, p.name) {
			programs = append(programs, p.name)
		}
	}
	return programs
}

// PlaceOfProgram returns the file and the key that name one of [System.Programs], as in "shop.yaml: command"; "" for any other.
func PlaceOfProgram(s *System, name string) string {
	for _, p := range s.programs() {
		if p.name == name {
			return cmp.Or(s.file, s.Name) + ": " + p.key
		}
	}
	return ""
}

// program is the first word of a command, and the key that has the command.
type program struct{ name, key string }

func (s *System) programs() []program {
	var all []program
	add := func(key string, command []string) {
		if len(command) > 0 {
			all = append(all, program{s.Here(command[0]), key})
		}
	}
	var inits []Init
	for _, own := range s.withoutImages() {
		add("command", own.Command)
		add("ready", words(own.Ready.Run))
		inits = append(inits, own.Init...)
	}
	for _, role := range s.Roles {
		if s.containerOf(role).HasImage() {
			continue
		}
		if inits = slices.Concat(inits, role.Init); role.Ready != nil {
			add("ready", words(role.Ready.Run))
		}
	}
	for _, step := range inits {
		add("init", step.Run)
	}
	for _, own := range s.withoutImages() {
		for _, name := range own.ProcessNames()[1:] {
			add("processes", own.Processes[name].Command)
			add("processes", words(own.Processes[name].Ready.Run))
		}
		for _, st := range own.Status {
			add("status", words(st.Run))
		}
	}
	if s.Of(0).HasImage() {
		return all
	}
	for _, call := range s.Setup {
		add("setup", call.Run)
	}
	for _, call := range s.Healthy {
		add("healthy", call.Run)
	}
	return all
}

// words returns the words of an optional command.
func words(command *[]string) []string {
	if command == nil {
		return nil
	}
	return *command
}

func validateProcesses(s *System, v yamlfile.Value, processes map[string]Process, ports []string) {
	var taken []string
	for _, name := range slices.Sorted(maps.Keys(processes)) {
		p, at := processes[name], v.At(name)
		if !partName.MatchString(name) || slices.Contains([]string{MainProcess, OtherProcesses, "init"}, name) {
			at.Wrong("%q: use a lower-case name other than main, others and init, such as sentinel", name)
		}
		if len(p.Command) == 0 {
			at.At("command").Wrong("missing: write the program and its arguments")
		}
		for _, port := range p.Ports {
			if !slices.Contains(ports, port) {
				at.At("ports").Unresolved("unknown port %q: add it to the system's ports", port)
			} else if slices.Contains(taken, port) {
				at.At("ports").Wrong("%q appears twice: a port belongs to one process", port)
			}
			taken = append(taken, port)
		}
		validateWords(s, at.At("command"), p.Command)
		validateEnv(s, at.At("env"), p.Env)
		validateReady(s, at.At("ready"), p.Ready)
	}
}

func validateInit(s *System, v yamlfile.Value, steps []Init) {
	for i, step := range steps {
		if len(step.Run) == 0 {
			v.At(i).Wrong("needs run: write a program and its arguments, such as {run: [initdb, -D, \"${data}\"]}")
		}
		validateWords(s, v.At(i, "run"), step.Run)
	}
}

func validatePath(s *System, v yamlfile.Value) {
	for i, pattern := range s.Path {
		v.At(i).Placeholders(pattern, []string{valueHere})
		if _, err := filepath.Match(pattern, ""); err != nil || !filepath.IsAbs(pattern) && !strings.HasPrefix(pattern, "${"+valueHere+"}") {
			v.At(i).Wrong("%q: write a folder that begins with / or ${here}; * stands for any part of a name", pattern)
		}
	}
}

func validateReady(s *System, v yamlfile.Value, r Ready) {
	if ways := given(map[string]bool{"http": r.HTTP != "", "output": r.Output != "", "run": r.Run != nil, "ask": r.Ask != ""}); len(ways) > 1 {
		v.Wrong("has %s: choose one of them", strings.Join(ways, " and "))
	}
	if _, err := regexp.Compile(yamlfile.Expand(r.Output, func(string) string { return "0" })); err != nil {
		v.At("output").Wrong("%v", err)
	}
	if r.OK != "" && r.Run == nil && r.Ask == "" {
		v.At("ok").Wrong("needs run or ask: remove it")
	}
	known := s.placeholders(false)
	v.At("http").Placeholders(r.HTTP, known)
	v.At("output").Placeholders(r.Output, known)
	validateQuestion(s, v, r.Run, r.Ask, r.URL, known)
	validateExpression(v.At("ok"), r.OK, known, r.Ask != "")
}

// validateQuestion checks the keys run, ask and url of v.
func validateQuestion(s *System, v yamlfile.Value, run *[]string, ask, url string, known []string) {
	if run != nil && len(*run) == 0 {
		v.At("run").Wrong("is empty: write a program and its arguments")
	}
	for i, word := range words(run) {
		v.At("run", i).Placeholders(word, known)
	}
	if ask != "" && !registry.CanAsk(s.Client) {
		v.At("ask").Unresolved("the driver %s cannot ask: use run with the system's own client program", s.Client.Driver)
	}
	v.At("ask").Placeholders(ask, known)
	v.At("url").Placeholders(url, known)
}

// given returns the keys that are true, in order.
func given(keys map[string]bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(keys)), func(key string) bool { return !keys[key] })
}
