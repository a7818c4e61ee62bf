package local

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"whitewater/internal/cluster/host"
	"whitewater/internal/system"
)

// Programs implements [host.Programs] with those of the harness's machine.
type Programs struct {
	System *system.System
	Bin    string // a folder with programs; "": none
	// OffersBin adds Bin to the end of PATH, so that scripts can call the programs in it.
	OffersBin bool
}

// Find looks for a name without a slash in Bin, then in the system's path, then in PATH.
func (p Programs) Find(name string) (string, error) {
	name = p.System.Here(name)
	if !strings.ContainsRune(name, '/') {
		for _, folder := range slices.Concat([]string{p.Bin}, p.Folders()) {
			if _, err := exec.LookPath(folder + "/" + name); folder != "" && err == nil {
				return filepath.Abs(folder + "/" + name) // nodes have another working directory
			}
		}
		info, err := os.Stat(filepath.Join(p.Bin, name))
		if p.Bin != "" && err == nil && !info.IsDir() {
			return filepath.Abs(filepath.Join(p.Bin, name)) // its start says why it cannot run; another version from PATH would mislead
		}
	}
	install := p.System.Install
	path, err := exec.LookPath(name)
	switch {
	case err == nil && hasCRInShebang(path):
		return "", fmt.Errorf("%s has Windows line ends (CRLF), so Linux cannot find its interpreter: save it with LF", name)
	case err == nil:
		return filepath.Abs(path)
	case !errors.Is(err, exec.ErrNotFound) && (install == "" || !errors.Is(err, os.ErrNotExist)):
		return "", err
	case install != "":
		return "", fmt.Errorf("%s%s is not installed: run %s", p.searched(name), name, install)
	}
	return "", fmt.Errorf("%s%s is not installed: install it, or write its path in the system file", p.searched(name), name)
}

// searched says where a missing program is named and where it was looked for, because its name may only be misspelt.
func (p Programs) searched(name string) string {
	place := system.PlaceOfProgram(p.System, name)
	if place == "" {
		return ""
	}
	if strings.ContainsRune(name, '/') {
		return place + ": "
	}
	folders := slices.DeleteFunc(slices.Concat([]string{p.Bin}, p.Folders(), []string{"PATH"}), func(folder string) bool { return folder == "" })
	return fmt.Sprintf("%s: looked in %s, but ", place, strings.Join(folders, " and "))
}

func (Programs) File(path string) string { return path }

func (Programs) Run(ctx context.Context, words []string, stdout, stderr io.Writer) (host.Result, error) {
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Stdout, cmd.Stderr = stdout, stderr
	return RunCommand(ctx, cmd, func(start func() error) error { return start() })
}

// RunCommand does what [host.Programs.Run] does for a command that was made with ctx. "in" calls its start in the right namespaces.
func RunCommand(ctx context.Context, cmd *exec.Cmd, in func(start func() error) error) (host.Result, error) {
	cmd.WaitDelay = time.Second
	err := in(cmd.Start)
	if err == nil {
		err = cmd.Wait()
	}
	if cmd.ProcessState == nil || !cmd.ProcessState.Exited() {
		return host.Result{}, cmp.Or(ctx.Err(), err)
	}
	end := cmd.ProcessState
	return host.Result{Code: end.ExitCode(), Used: end.UserTime() + end.SystemTime()}, nil
}

// Folders returns the folders that the system's path names. Of those that one pattern matches, the highest version comes first.
func (p Programs) Folders() []string {
	var all []string
	for _, pattern := range p.System.Path {
		found, _ := filepath.Glob(p.System.Here(pattern)) // package system has validated the pattern
		slices.SortStableFunc(found, HighestFirst)
		all = append(all, found...)
	}
	return all
}

// HighestFirst orders paths by the versions in them.
func HighestFirst(a, b string) int { return slices.Compare(numbersIn(b), numbersIn(a)) }

func numbersIn(text string) (numbers []int) {
	for _, digits := range strings.FieldsFunc(text, func(r rune) bool { return r < '0' || r > '9' }) {
		n, _ := strconv.Atoi(digits) // the largest int if there are too many
		numbers = append(numbers, n)
	}
	return numbers
}

// pathVariable returns the variable with which a node finds the programs in the system's path; nil if that names no folder.
func (p Programs) pathVariable() []string {
	found := append(p.Folders(), cmp.Or(os.Getenv("PATH"), "/usr/bin:/bin"))
	if bin, err := filepath.Abs(p.Bin); p.OffersBin && p.Bin != "" && err == nil {
		found = append(found, bin)
	}
	if len(found) == 1 {
		return nil
	}
	return []string{"PATH=" + strings.Join(found, ":")}
}
