package up

import (
	"cmp"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/base/shell"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// roster is the content of nodes.json. It outlasts the cluster, so that the logs can still be found.
type roster struct {
	Folder string   `json:"folder"` // has a folder for each node
	Nodes  []member `json:"nodes"`
}

type member struct {
	ID      string   `json:"id"`
	Service string   `json:"service"`
	Names   []string `json:"names"` // its host names, among them the service's name in a compose file
}

func rosterPath(dir string) string { return filepath.Join(dir, "nodes.json") }

func rosterOf(sys *system.System, size int, folder string) roster {
	r := roster{Folder: folder}
	for i, id := range system.NodeNames(sys, size) {
		r.Nodes = append(r.Nodes, member{ID: id, Service: sys.Roles.Of(i).Name, Names: sys.HostNames(i)})
	}
	return r
}

func (r roster) write(dir string) error { return writeJSON(rosterPath(dir), r) }

// rosterOfRun returns the nodes in the folder of a run.
func rosterOfRun(dir string) (roster, error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return roster{}, err
	}
	sys, systemErr := folder.System()
	text, planErr := os.ReadFile(folder.PlanPath())
	dir, err = filepath.Abs(dir)
	if err := errors.Join(systemErr, planErr, err); err != nil {
		return roster{}, err
	}
	p, err := plan.Parse(folder.PlanPath(), text)
	if err != nil {
		return roster{}, err
	}
	return rosterOf(sys, cmp.Or(p.Cluster.Nodes, sys.Nodes)+p.Cluster.Spares, dir), nil
}

// readRoster returns the nodes of the last cluster in dir, which may also be the folder of a run.
func readRoster(dir string) (r roster, err error) {
	text, err := os.ReadFile(rosterPath(dir))
	if errors.Is(err, fs.ErrNotExist) {
		r, err = rosterOfRun(dir)
	} else if err == nil {
		err = json.Unmarshal(text, &r)
	}
	if errors.Is(err, runfolder.ErrNoRun) {
		return r, shell.Usage("nothing has run in %s: start a system with %s, or name the folder of a run with --dir", dir, withDir("up", dir))
	} else if err != nil {
		return r, shell.Usage("--dir %s: %w", dir, err)
	}
	return r, nil
}

func (r roster) where(matches func(member) bool) (ids []string) {
	for _, m := range r.Nodes {
		if matches(m) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func (r roster) all() []string { return r.where(func(member) bool { return true }) }

// find returns the nodes that the name of a service or a node stands for. An index other than 0 chooses one of them, from 1.
func (r roster) find(name string, index int) ([]string, error) {
	found := r.where(func(m member) bool { return m.ID == name || m.Service == name })
	if len(found) == 0 {
		found = r.where(func(m member) bool { return slices.Contains(m.Names, name) })
	}
	switch {
	case len(found) == 0 || name == "":
		return nil, shell.Usage("no service is called %q: choose from %s", name, strings.Join(r.all(), ", "))
	case index < 0 || index > len(found):
		return nil, shell.Usage("--index %d: for %s it must be from 1 to %d", index, name, len(found))
	case index > 0:
		return found[index-1 : index], nil
	}
	return found, nil
}
