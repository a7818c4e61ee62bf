package launch

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"whitewater/internal/base/shell"
	"whitewater/internal/cluster"
	"whitewater/internal/system"
)

// ProxySubcommand makes the harness act as chaosproxy.
const ProxySubcommand = "proxy"

// OwnNode is the system, and its program, that is installed with the harness.
const OwnNode = "raftnode"

// Programs says where the programs of a run are.
type Programs struct {
	Dir   string   // the nodes' program is looked up here before PATH; "": only in PATH
	Proxy []string // the command that starts the proxy
}

// findPrograms finds the proxy and the programs of a system. The arguments are Choices.Bin and Choices.Proxy.
//
// The proxy never comes from PATH, where it might be of another version than the harness.
func findPrograms(given string, proxy []string, sys *system.System) (Programs, error) {
	if proxy != nil {
		return Programs{given, proxy}, cluster.Installed(sys, given)
	}
	self, err := os.Executable() // with symbolic links resolved
	if err != nil {
		return Programs{}, err
	}
	dir, err := filepath.Abs(cmp.Or(given, filepath.Dir(self)))
	if err != nil {
		return Programs{}, err
	}
	if info, err := os.Stat(dir); given != "" && (err != nil || !info.IsDir()) {
		return Programs{}, shell.Usage("--nodes-bin %s: there is no such folder", given)
	}
	p := Programs{Dir: dir, Proxy: []string{self, ProxySubcommand}}
	if p.has("chaosproxy") {
		p.Proxy = []string{filepath.Join(dir, "chaosproxy")}
	}
	name := ""
	if len(sys.Command) > 0 { // services may all have their own
		name = sys.Command[0]
	}
	switch bundled := name == OwnNode && sys.Mutant != nil; { // a user's own program may have the same name
	case !bundled && given == "" && inPath(dir):
		p.Dir = "" // the order of PATH decides: a harness in /usr/bin must not prefer /usr/bin/etcd to the user's own
	case bundled && !p.has(name) && given != "":
		return Programs{}, shell.Usage("%s does not contain %s: build it with make build, or name its folder with --nodes-bin", given, name)
	case bundled && !p.has(name):
		if p.Dir, err = folderOf(name); err != nil {
			return Programs{}, shell.Usage("%s is neither in %s nor in PATH: install it with the harness, or name its folder with --nodes-bin", name, dir)
		}
	}
	if err := cluster.Installed(sys, p.Dir); err != nil {
		return Programs{}, shell.Usage("%w", err)
	}
	return p, nil
}

// has reports whether the folder of the programs contains this one.
func (p Programs) has(name string) bool {
	info, err := os.Stat(filepath.Join(p.Dir, name))
	return p.Dir != "" && err == nil && !info.IsDir()
}

// inPath reports whether dir is one of the folders of PATH.
func inPath(dir string) bool {
	return slices.ContainsFunc(filepath.SplitList(os.Getenv("PATH")), func(entry string) bool { return shell.SameFile(entry, dir) })
}

// folderOf returns the folder in which a program in PATH is installed. It follows a link to a file of the same name.
func folderOf(name string) (string, error) {
	path, err := exec.LookPath(name)
	if err != nil {
		return "", err
	}
	if target, err := filepath.EvalSymlinks(path); err == nil && filepath.Base(target) == name {
		path = target
	}
	return filepath.Dir(path), nil
}

// lackMutants describes the system's build with planted bugs if that is missing; "" if it is there, or if the system has none.
func (p Programs) lackMutants(sys *system.System) string {
	if sys.Mutant == nil || p.has(sys.Mutant.Program) {
		return ""
	}
	if _, err := exec.LookPath(sys.Mutant.Program); err == nil && !p.has(sys.Command[0]) { // one from elsewhere need not have the same source
		return ""
	}
	return fmt.Sprintf("%s, which is not in %s: make build and make install put it beside raftnode", sys.Mutant.Program, cmp.Or(p.Dir, "PATH"))
}

// ClockError returns why a fault cannot move the nodes' clocks; nil if it can.
func (s *Launcher) ClockError() error {
	if m := s.System.Mutant; m != nil && cluster.OwnClocksError() != nil && (s.Program != "" || s.Programs.lackMutants(s.System) != "") {
		return fmt.Errorf("only %s can move its clock", m.Program)
	}
	return cluster.ClockError(s.System)
}

// TypedProxy returns what a user types to call the proxy's program.
func (p Programs) TypedProxy() string {
	if len(p.Proxy) > 1 {
		return shell.Program() + " " + ProxySubcommand
	}
	return shell.Typed(p.Proxy[0])
}
