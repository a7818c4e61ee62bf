package labnode

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"whitewater"
)

// build compiles the lab into a program for one node. Temporary files are in the folder of the program.
func (l *lab) build(ctx context.Context, program string) error {
	dir := program + ".build"
	if err := l.write(dir); err != nil {
		return errors.Join(err, os.RemoveAll(dir))
	}
	_, err := runGo(ctx, dir, "build", "-mod=mod", "-overlay=overlay.json", "-o", program, "./lab")
	if err != nil {
		err = fmt.Errorf("the lab does not compile:\n%w", err)
	}
	return errors.Join(err, os.RemoveAll(dir))
}

// write writes the module of the program and the changed copies of the lab's files.
func (l *lab) write(dir string) error {
	if err := os.CopyFS(dir, whitewater.Sources); err != nil {
		return err
	}
	files := map[string]string{"lab/main.go": l.mainFile()}
	replace := map[string]string{} // maps a path in the lab to the path of its edited copy
	add := func(target, text string) {
		name := fmt.Sprintf("changed/%d.go", len(replace))
		files[name], replace[target] = text, filepath.Join(dir, filepath.FromSlash(name))
	}
	for _, change := range []func() (*edits, error){l.remoteCalls, l.durableSaves} {
		e, err := change()
		if err != nil {
			return err
		}
		text, err := e.apply()
		if err != nil {
			return err
		}
		add(e.file, string(text))
	}
	service, err := l.serviceFile()
	if err != nil {
		return err
	}
	add(filepath.Join(l.raft.dir, "remoteraft.go"), service)
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	files["overlay.json"] = string(overlay)
	if files["go.mod"], err = l.moduleFile(); err != nil {
		return err
	}
	if files["go.sum"], err = l.sums(); err != nil {
		return err
	}
	for name, text := range files {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644)); err != nil {
			return err
		}
	}
	return nil
}

// msgpack is the module that package wire imports.
const msgpack = "github.com/hashicorp/go-msgpack/v2"

// moduleFile returns the go.mod of the program: a copy of whitewater's go.mod that requires only msgpack and the lab.
func (l *lab) moduleFile() (string, error) {
	text, err := whitewater.Sources.ReadFile("go.mod")
	if err != nil {
		return "", err
	}
	var kept []string
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "module ") || strings.HasPrefix(line, "go ") {
			kept = append(kept, line)
		} else if strings.Contains(line, msgpack+" ") {
			kept = append(kept, "require "+strings.TrimSpace(line)+"\n")
		}
	}
	return fmt.Sprintf("%srequire %q v0.0.0\nreplace %q => %q\n", strings.Join(kept, ""), l.Module, l.Module, l.Root), nil
}

// sums returns the go.sum of the program: whitewater's go.sum, followed by the lab's.
func (l *lab) sums() (string, error) {
	ours, err := whitewater.Sources.ReadFile("go.sum")
	if err != nil {
		return "", err
	}
	theirs, err := os.ReadFile(filepath.Join(l.Root, "go.sum"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	return string(ours) + string(theirs), nil
}

func (l *lab) mainFile() string {
	return fmt.Sprintf(`// Command lab runs one node of a lab's Raft.
package main

import (
	labrpc %q
	saves %q
	raft %q

	"whitewater/pkg/harness/labnode/node"
)

func main() {
	node.Main(raft.Make, labrpc.RemoteEnd, saves.DurablePersister, func(rf any) any {
		return raft.RemoteRaft{Raft: rf.(*raft.Raft), Received: node.Received}
	})
}
`, l.labrpc.path, l.saves.path, l.raft.path)
}

// relativeFile matches a relative path at the start of a compiler message.
var relativeFile = regexp.MustCompile(`(?m)^\.\.?/[^:]+\.go`)

// runGo runs the go command and returns its output.
func runGo(ctx context.Context, dir string, args ...string) (string, error) {
	program, err := exec.LookPath("go")
	if err != nil {
		return "", fmt.Errorf("%w: install Go from https://go.dev/dl to test a lab, and add it to PATH", err)
	}
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK=off")
	var messages strings.Builder
	cmd.Stderr = &messages
	out, err := cmd.Output()
	if text := strings.TrimSpace(messages.String()); err != nil && text != "" {
		return "", errors.New(relativeFile.ReplaceAllStringFunc(text, func(name string) string { return filepath.Join(dir, name) }))
	}
	if err != nil {
		return "", fmt.Errorf("go %s: %w", args[0], err)
	}
	return string(out), nil
}
