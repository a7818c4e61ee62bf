package labnode

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"whitewater"
)

// build compiles the lab into a program for one node. Temporary files are in the folder of the program.
func (l *lab) build(ctx context.Context, r recognised, program string) error {
	dir := program + ".build"
	if err := l.write(r, dir); err != nil {
		return errors.Join(err, os.RemoveAll(dir))
	}
	_, err := runGo(ctx, dir, "build", "-mod=mod", "-trimpath=false", "-buildvcs=false", "-overlay=overlay.json", "-o", program, "./lab")
	if err != nil {
		err = fmt.Errorf("the lab does not compile:\n%w", err)
	} else if len(r.calls) == 0 {
		err = fmt.Errorf("%s: type Raft has no method that other nodes can call, such as RequestVote(args *RequestVoteArgs, reply *RequestVoteReply)", l.raft.dir)
	}
	return errors.Join(err, os.RemoveAll(dir))
}

// write writes the module of the program and the changed copies of the lab's files.
func (l *lab) write(r recognised, dir string) error {
	if err := os.CopyFS(dir, whitewater.Sources); err != nil {
		return err
	}
	files, err := l.changedFiles(dir)
	if err != nil {
		return err
	}
	files["lab/main.go"] = l.mainFile(r)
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

// changedFiles returns the edited copies of the lab's files by their paths in dir, and the overlay that puts them in place.
func (l *lab) changedFiles(dir string) (map[string]string, error) {
	c, err := l.changes()
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	replace := map[string]string{} // maps a path in the lab to the path of its edited copy
	for _, e := range c.byFile {
		name := path.Join(e.in.path, filepath.Base(e.file.Name()))
		if l.module == "" {
			files[copiedModule+"/go.mod"] = copiedGoMod
		} else {
			name = "changed/" + name
			replace[e.file.Name()] = filepath.Join(dir, filepath.FromSlash(name))
		}
		if files[name], err = e.apply(); err != nil {
			return nil, err
		}
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	files["overlay.json"] = string(overlay)
	return files, err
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
	module, root := cmp.Or(l.module, copiedModule), cmp.Or(l.root, "./"+copiedModule)
	return fmt.Sprintf("%srequire %q v0.0.0\nreplace %q => %q\n", strings.Join(kept, ""), module, module, root), nil
}

// sums returns the go.sum of the program: whitewater's go.sum, followed by the lab's.
func (l *lab) sums() (string, error) {
	ours, err := whitewater.Sources.ReadFile("go.sum")
	if err != nil || l.module == "" {
		return string(ours), err
	}
	theirs, err := os.ReadFile(filepath.Join(l.root, "go.sum"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", err
	}
	return string(ours) + string(theirs), nil
}

// mainFile returns the source of the program's package main.
func (l *lab) mainFile(r recognised) string {
	var calls, methods strings.Builder
	for _, c := range r.calls {
		fmt.Fprintf(&calls, "%q: {Name: %q, Args: %#v, Reply: %#v, Entry: %#v},\n", c.handler, c.name, c.args, c.reply, c.entry)
		if !slices.Contains([]string{appendEntries, requestVote, installSnapshot}, c.name) {
			fmt.Fprintf(&methods, "func (s service) %s(in, out *node.Envelope) error { return s.Handlers.Handle(in, out) }\n", c.name)
		}
	}
	return fmt.Sprintf(`// Command lab runs one node of a lab's Raft.
package main

import (
	labrpc %q
	saves %q
	raft %q

	"whitewater/pkg/harness/labnode/node"
)

func main() {
	lab := node.Lab{Folder: %q, Snapshots: %t, Service: func(h node.Handlers) any { return service{h} }, Calls: map[string]node.Call{
%s}}
	node.Run(lab, raft.Make, labrpc.RemoteEnd, saves.DurablePersister)
}

type service struct{ node.Handlers }

%s`, l.labrpc.path, l.saves.path, l.raft.path, l.raft.dir, r.snapshots, &calls, &methods)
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
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK=off", "GO111MODULE=on") // a user may have turned modules off for an old lab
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
