package testcmd

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/runfolder"
)

const (
	helperPrefix = "helper_"
	maxCommands  = 1000 // in one template
	// Top is the name of the template whose commands are in the folder itself.
	Top = "."
)

// Command is a test command and where it is.
type Command struct {
	runfolder.Command
	Path  string // as its host knows it
	scope scope  // only of the suite
}

// Template is a set of commands that can run together.
type Template struct {
	Name     string
	Commands []Command // by name
}

// Folder is a folder of tests.
type Folder struct {
	Templates []Template // by name; at least one
	Ignored   []string   // executables whose names have no known prefix, as paths within the folder
}

// Read finds the commands in a folder and in its subfolders. The error names the first command that cannot be started, and the remedy.
func Read(dir string) (Folder, error) {
	var f Folder
	err := f.add(source{hostFiles{}, dir, ""})
	if errors.Is(err, fs.ErrNotExist) {
		return f, fmt.Errorf("there is no folder %s: create it, or correct the path", dir)
	}
	if err == nil && len(f.Templates) == 0 {
		err = fmt.Errorf("%s has no test command: add an executable whose name begins with one of %s", dir, Prefixes())
	}
	return f, err
}

// add adds the templates of a source.
func (f *Folder) add(s source) error {
	subfolders, err := f.read(s, Top)
	for i := 0; i < len(subfolders) && err == nil; i++ {
		_, err = f.read(s, subfolders[i])
	}
	return err
}

// Prefixes lists the prefixes of commands, for a message.
func Prefixes() string {
	var all []string
	for _, kind := range runfolder.CommandKinds() {
		all = append(all, string(kind))
	}
	return strings.Join(all, ", ")
}

// read adds one template, if its folder has commands, and returns the folders in it.
func (f *Folder) read(s source, template string) (subfolders []string, err error) {
	names, err := s.List(filepath.Join(s.dir, template))
	t := Template{Name: template}
	for _, name := range names {
		path := filepath.Join(s.dir, template, name)
		if strings.HasPrefix(name, helperPrefix) || strings.HasPrefix(name, ".") || strings.HasSuffix(name, "~") || name == "__pycache__" {
			continue
		}
		info, statErr := os.Stat(s.File(path)) // follows links
		switch kind := kindOf(name); {
		case statErr == nil && info.IsDir(), statErr != nil && s.has(path):
			subfolders = append(subfolders, name)
		case kind == "" && statErr == nil && info.Mode()&0o111 != 0:
			f.Ignored = append(f.Ignored, filepath.Join(s.service, template, name))
		case kind == "":
		case statErr != nil:
			return nil, fmt.Errorf("%s cannot be started: it is a link to a file that cannot be reached: correct the link", path)
		case len(t.Commands) == maxCommands:
			return nil, fmt.Errorf("%s has more than %d test commands: divide them among subfolders", filepath.Dir(path), maxCommands)
		default:
			if why := whyNotRunnable(s.File(path), info); why != "" {
				return nil, fmt.Errorf("%s cannot be started: %s", path, why)
			}
			c := Command{Command: runfolder.Command{Service: s.service, Name: name, Kind: kind}, Path: path}
			if template != Top {
				c.Template = template
			}
			t.Commands = append(t.Commands, c)
		}
	}
	if i := slices.Index(f.Names(), template); i >= 0 { // a template can span services
		f.Templates[i].Commands = append(f.Templates[i].Commands, t.Commands...)
	} else if len(t.Commands) > 0 {
		f.Templates = append(f.Templates, t)
	}
	return subfolders, err
}

func kindOf(name string) runfolder.CommandKind {
	for _, kind := range runfolder.CommandKinds() {
		if strings.HasPrefix(name, string(kind)) {
			return kind
		}
	}
	return ""
}

// whyNotRunnable says why the kernel would refuse a file, and the remedy; "" if nothing shows that it would.
func whyNotRunnable(path string, info fs.FileInfo) string {
	const shebangSize = 256
	if !info.Mode().IsRegular() || info.Mode()&0o111 == 0 {
		return "it is not executable: run chmod +x on it, or let its name begin with " + helperPrefix
	}
	file, err := os.Open(path)
	if err != nil {
		return "" // a program need not be readable
	}
	defer file.Close()
	start, err := io.ReadAll(io.LimitReader(file, shebangSize))
	line, _, _ := strings.Cut(string(start), "\n")
	switch {
	case err != nil || slices.Contains(start, 0): // a compiled program
		return ""
	case strings.HasPrefix(line, "\uFEFF#!"):
		return "it begins with a byte order mark, so Linux cannot find its interpreter: save it as UTF-8 without BOM"
	case !strings.HasPrefix(line, "#!"):
		return "its first line names no interpreter: begin it with a line such as #!/bin/sh"
	case strings.HasSuffix(line, "\r"):
		return "it has Windows line ends (CRLF), so Linux cannot find its interpreter: save it with LF"
	}
	return ""
}

// Names returns the names of the templates.
func (f Folder) Names() (names []string) {
	for _, t := range f.Templates {
		names = append(names, t.Name)
	}
	return names
}

// Template returns the template with a name, or for "" a random one.
func (f Folder) Template(name string, r *rand.Rand) (Template, error) {
	if name == "" {
		return f.Templates[r.IntN(len(f.Templates))], nil
	}
	if i := slices.Index(f.Names(), name); i >= 0 {
		return f.Templates[i], nil
	}
	return Template{}, fmt.Errorf("the tests have no template %q: choose from %s", name, strings.Join(f.Names(), ", "))
}

// Choose returns the commands of one run: one first_ command, and either one singleton driver or all other drivers. With oneLast, it
// has only one eventually_ or finally_ command.
func (t Template) Choose(r *rand.Rand, oneLast bool) []Command {
	one := func(of []Command) []Command {
		if len(of) == 0 {
			return nil
		}
		return []Command{of[r.IntN(len(of))]}
	}
	drivers := ofKind(t.Commands, runfolder.ParallelDriver, runfolder.SerialDriver)
	if singletons := ofKind(t.Commands, runfolder.SingletonDriver); len(drivers) == 0 || r.IntN(1+len(singletons)) > 0 {
		drivers = one(singletons)
	}
	last := ofKind(t.Commands, runfolder.Eventually, runfolder.Finally)
	if oneLast {
		last = one(last)
	}
	return slices.Concat(one(ofKind(t.Commands, runfolder.First)), drivers, ofKind(t.Commands, runfolder.Anytime), last)
}

func ofKind(all []Command, kinds ...runfolder.CommandKind) []Command {
	return slices.DeleteFunc(slices.Clone(all), func(c Command) bool { return !slices.Contains(kinds, c.Kind) })
}
