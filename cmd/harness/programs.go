package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"whitewater/internal/shell"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/system"
)

const binUsage = "folder with raftnode, raftnode-mutants and chaosproxy (default: the harness's own, then PATH for raftnode)"

// programs says where the programs of a run are.
type programs struct {
	dir   string   // the nodes' program is looked up here before PATH; "": only in PATH
	proxy []string // the command that starts the proxy
}

// findPrograms finds the proxy and the programs of a system. given is the value of --nodes-bin.
//
// The proxy never comes from PATH, where it might be of another version than the harness.
func findPrograms(given string, sys *system.System) (programs, error) {
	self, err := os.Executable() // with symbolic links resolved
	if err != nil {
		return programs{}, err
	}
	dir, err := filepath.Abs(cmp.Or(given, filepath.Dir(self)))
	if err != nil {
		return programs{}, err
	}
	if info, err := os.Stat(dir); given != "" && (err != nil || !info.IsDir()) {
		return programs{}, usage("--nodes-bin %s: there is no such folder", given)
	}
	p := programs{dir: dir, proxy: []string{self, proxySubcommand}}
	if p.has("chaosproxy") {
		p.proxy = []string{filepath.Join(dir, "chaosproxy")}
	}
	name := sys.Command[0]
	switch bundled := sys.Mutant != nil && !strings.ContainsRune(name, '/'); { // only raftnode has mutants, and it comes with the harness
	case !bundled && given == "" && inPath(dir):
		p.dir = "" // the order of PATH decides: a harness in /usr/bin must not prefer /usr/bin/etcd to the user's own
	case bundled && !p.has(name) && given != "":
		return programs{}, usage("%s does not contain %s: build it with make build, or name its folder with --nodes-bin", given, name)
	case bundled && !p.has(name):
		if p.dir, err = folderOf(name); err != nil {
			return programs{}, usage("%s is neither in %s nor in PATH: install it with the harness, or name its folder with --nodes-bin", name, dir)
		}
	}
	if err := cluster.Installed(sys, p.dir); err != nil {
		return programs{}, usage("%w", err)
	}
	return p, nil
}

// has reports whether the folder of the programs contains this one.
func (p programs) has(name string) bool {
	info, err := os.Stat(filepath.Join(p.dir, name))
	return p.dir != "" && err == nil && !info.IsDir()
}

// inPath reports whether dir is one of the folders of PATH.
func inPath(dir string) bool {
	return slices.ContainsFunc(filepath.SplitList(os.Getenv("PATH")), func(entry string) bool { return sameFile(entry, dir) })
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

func sameFile(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

// canRun reports whether the scenario's program is there. Planted bugs and moved clocks need the system's build with planted bugs.
func (p programs) canRun(sys *system.System, s named) bool {
	if sys.Mutant == nil || s.Cluster.Mutant == "" && !s.MovesClocks() {
		return true
	}
	if p.has(sys.Mutant.Program) {
		return true
	}
	_, err := exec.LookPath(sys.Mutant.Program)
	return err == nil && !p.has(sys.Command[0]) // one from elsewhere need not be a build of the same source
}

// runnable returns the scenarios whose program is there, and prints one line about the others. It returns an error if the user named one
// of those, or if none is left.
func (p programs) runnable(cmd *cobra.Command, sys *system.System, all []named) ([]named, error) {
	var chosen []named
	var left []string
	for _, s := range all {
		switch {
		case p.canRun(sys, s):
			chosen = append(chosen, s)
		case s.file != "" || slices.Contains(cmd.Flags().Args(), s.Name):
			return nil, usage("%s needs %s", s.Name, p.noMutants(sys))
		case !slices.Contains(left, s.Name): // a sweep repeats scenarios
			left = append(left, s.Name)
		}
	}
	if len(chosen) == 0 {
		return nil, usage("all these scenarios need %s", p.noMutants(sys))
	}
	if len(left) > 0 {
		fmt.Fprintf(cmd.OutOrStdout(), "not run: %s; they need %s\n", some(left), p.noMutants(sys))
	}
	return chosen, nil
}

func (p programs) noMutants(sys *system.System) string {
	return fmt.Sprintf("%s, which is not in %s: make build and make install put it beside raftnode", sys.Mutant.Program, cmp.Or(p.dir, "PATH"))
}

// typedProxy returns what a user types to call the proxy's program.
func (p programs) typedProxy() string {
	if len(p.proxy) > 1 {
		return program() + " " + proxySubcommand
	}
	return shell.Quote(typed(p.proxy[0]))
}

// typed returns what a user types to call the program at path: its name if PATH leads to it, or else a path.
func typed(path string) string {
	name := filepath.Base(path)
	if found, err := exec.LookPath(name); err == nil && sameFile(found, path) {
		return name
	}
	if short := shortened(path); short != name {
		return short
	}
	return "./" + name
}
