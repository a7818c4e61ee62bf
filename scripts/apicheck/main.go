package main

import (
	"bytes"
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"go/types"
	"os"
	"os/exec"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

//go:embed broken-since-1ab35f1.txt
var brokenSinceFirst string

//go:embed added.txt
var added string

type release struct {
	commit string
	broken string // names whose incompatible changes are accepted, one on each line
}

// releases lists the releases, oldest first.
func releases() []release {
	return []release{
		{commit: "1ab35f1", broken: brokenSinceFirst},
		{commit: "e5366d0a"},
		{commit: "c19c431d"},
		{commit: "6b66484d"},
		{commit: "d6864e3f"},
		{commit: "bee8d125"},
		{commit: "a388caaa"},
		{commit: "8fa93188"},
		{commit: "dbe66992"},
	}
}

func main() {
	onlyNewest := flag.Bool("newest", false, "compare only with the newest release")
	flag.Parse()
	checked := releases()
	if *onlyNewest {
		checked = checked[len(checked)-1:]
	}
	if err := check(checked); err != nil {
		fmt.Fprintln(os.Stderr, "apicheck:", err)
		os.Exit(1)
	}
}

func check(releases []release) error {
	now, err := load(".")
	if err != nil {
		return err
	}
	var problems []error
	for i, r := range releases {
		old, err := loadCommit(r.commit)
		if err != nil {
			return err
		}
		accepted := strings.Split(r.broken, "\n")
		changes := slices.DeleteFunc(incompatible(old, now), func(change string) bool {
			name, _, _ := strings.Cut(change, ": ")
			return slices.Contains(accepted, name)
		})
		if len(changes) > 0 {
			problems = append(problems, fmt.Errorf("these changes break programs written against %s; keep the old names in deprecated.go:\n\t%s",
				r.commit, strings.Join(changes, "\n\t")))
		}
		if i == len(releases)-1 {
			problems = append(problems, checkAdditions(old, now, added))
		}
	}
	return errors.Join(problems...)
}

// incompatible describes the incompatible changes between two results of load.
func incompatible(old, now *types.Package) []string {
	var changes []string
	for _, c := range apidiff.Changes(old, now).Changes {
		if !c.Compatible {
			changes = append(changes, plain(c.Message))
		}
	}
	slices.Sort(changes)
	return changes
}

// plain removes the marks from the names in a message.
func plain(message string) string {
	return strings.NewReplacer(publicMark, "", privateMark, "").Replace(message)
}

func loadCommit(commit string) (*types.Package, error) {
	archive, err := exec.Command("git", "archive", commit).Output()
	if err != nil {
		return nil, fmt.Errorf("git archive %s: %w: run this in a clone with the whole history (git fetch --unshallow)", commit, err)
	}
	dir, err := os.MkdirTemp("", "apicheck")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	unpack := exec.Command("tar", "-x", "-C", dir)
	unpack.Stdin = bytes.NewReader(archive)
	if output, err := unpack.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("unpack %s: %w: %s", commit, err, output)
	}
	return load(dir)
}

// load returns the API of the module in a folder as one package.
func load(dir string) (*types.Package, error) {
	const fromSource = packages.NeedImports | packages.NeedDeps // otherwise each release would be compiled, which takes a minute
	all, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.NeedName | packages.NeedTypes | packages.NeedModule | fromSource}, "./...")
	if err != nil {
		return nil, err
	}
	if packages.PrintErrors(all) > 0 || len(all) == 0 {
		return nil, fmt.Errorf("cannot compile the packages in %s", dir)
	}
	m := newMerger(all[0].Module.Path)
	for _, p := range all {
		m.add(p.Types)
	}
	return m.merged, nil
}
