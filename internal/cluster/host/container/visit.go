package container

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
)

// Visit implements [host.Visitable].
func (h *Host) Visit(ctx context.Context, v host.Visit) (*exec.Cmd, error) {
	files := h.look()
	user, err := h.visitor(v.User, files)
	if err != nil {
		return nil, err
	}
	if info, err := os.Stat(files.file(v.Dir)); v.Dir != "" && (!path.IsAbs(v.Dir) || err != nil || !info.IsDir()) {
		return nil, fmt.Errorf("%s has no folder %s: name one that exists, and begins with /", h.Place().Name, v.Dir)
	}
	h.mu.Lock()
	set := slices.Concat(h.image.Config.Env, h.env, v.Env)
	h.mu.Unlock()
	env := append(slices.Clone(v.Env), "HOME="+cmp.Or(lastValue(set, "HOME"), user.home))
	if v.Terminal {
		env = append(env, "TERM="+cmp.Or(lastValue(set, "TERM"), "xterm"))
	}
	program, err := files.find(v.Words[0], cmp.Or(lastValue(v.Env, "PATH"), h.path), cmp.Or(v.Dir, h.dir))
	if err != nil {
		return nil, fmt.Errorf("%s: %w of %s", v.Words[0], exec.ErrNotFound, h.Place().Name)
	}
	cmd, err := h.guestCommand(ctx, user, v.Dir, env, append([]string{program}, v.Words[1:]...))
	if err != nil {
		return nil, err
	}
	return cmd, h.StartVisit(cmd, v, h.beside(cmd))
}

// visitor returns the account with a name, by default that of the container.
func (h *Host) visitor(name string, files view) (account, error) {
	if name == "" {
		return h.user, nil
	}
	groups := table(files.file("/etc/group"))
	user, err := findAccount(name, table(files.file("/etc/passwd")), groups)
	if err == nil {
		err = user.join(h.System.GroupAdd, groups)
	}
	return user, err
}

// lastValue returns the value of a variable; "" if it is not set.
func lastValue(env []string, name string) string {
	for _, variable := range slices.Backward(env) {
		if value, ok := strings.CutPrefix(variable, name+"="); ok {
			return value
		}
	}
	return ""
}

// OpenTerminal implements [host.Visitable] with the container's /dev/pts.
func (h *Host) OpenTerminal() (outer, inner *os.File, err error) {
	if h.site.terminals == "" {
		return nil, nil, errors.New("this host does not allow to mount devpts, so run the command without a terminal")
	}
	return local.OpenTerminal(h.site.terminals+"/ptmx", h.site.terminals)
}
