//go:build linux && (amd64 || arm64)

package disk

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

// inode is a file of the model.
type inode struct {
	text   string
	synced string  // what a power loss leaves
	cut    *string // the text after its last truncation, if that was after its last sync
}

// model says what a power loss leaves. It knows only syncs that commit the whole journal, and files of one page. Directories have no inode.
type model struct {
	now, durable map[string]*inode
}

// modelFiles are the names that operations use.
var modelFiles = []string{"a", "b", "d/a", "d/b"}

// do applies an operation to the model. It returns false if the operation would fail, or depends on more than the model knows.
func (m *model) do(op, name, other string) bool {
	f, exists := m.now[name]
	_, folder := m.now["d"]
	possible := func(name string) bool { return path.Dir(name) == "." || folder }
	switch op {
	case "mkdir":
		if !folder {
			m.now["d"] = nil
		}
		return !folder
	case "rmdir":
		empty := !slices.ContainsFunc(slices.Collect(maps.Keys(m.now)), func(n string) bool { return strings.HasPrefix(n, "d/") })
		if folder && empty {
			delete(m.now, "d")
		}
		return folder && empty
	case "sync-all":
		for _, f := range m.all() {
			f.synced, f.cut = f.text, nil
		}
		m.syncNames()
		return true
	case "append", "append-synced", "append-vector", "append-copy", "create":
		if !possible(name) {
			return false
		}
		if !exists {
			f = &inode{}
			m.now[name] = f
		}
		if op == "create" {
			f.text, f.cut = "", new("")
			return true
		}
		f.text += "xyz"
		if op == "append-synced" {
			m.sync(f)
		}
		return true
	}
	if !exists {
		return false
	}
	switch op {
	case "overwrite", "overwrite-vector":
		if len(f.text) < 4 {
			return false
		}
		f.text = f.text[:1] + "XYZ" + f.text[4:]
	case "truncate", "ftruncate":
		if len(f.text) < 2 {
			return false
		}
		f.text, f.cut = f.text[:2], new(f.text[:2])
	case "remove":
		delete(m.now, name)
	case "rename":
		if !possible(other) || f == m.now[other] {
			return false
		}
		m.now[other] = f
		delete(m.now, name)
	case "link":
		if _, taken := m.now[other]; taken || !possible(other) {
			return false
		}
		m.now[other] = f
	}
	return true
}

func (m *model) sync(f *inode) {
	f.synced, f.cut = f.text, nil
	m.syncNames()
}

func (m *model) syncNames() {
	for _, f := range m.all() {
		if f.cut != nil { // Linux writes the page that a truncation cuts
			f.synced, f.cut = *f.cut, nil
		}
	}
	m.durable = maps.Clone(m.now)
}

// all returns the files that exist or can come back.
func (m *model) all() []*inode {
	var all []*inode
	for _, f := range slices.Concat(slices.Collect(maps.Values(m.now)), slices.Collect(maps.Values(m.durable))) {
		if f != nil {
			all = append(all, f)
		}
	}
	return all
}

// lose returns the files after a power loss, which are durable then.
func (m *model) lose() map[string]string {
	m.now = maps.Clone(m.durable)
	left := map[string]string{}
	for name, f := range m.now {
		if f == nil {
			left[name+"/"] = ""
			continue
		}
		f.text, f.cut = f.synced, nil
		left[name] = f.text
	}
	return left
}

// TestLose_Model compares power losses with a model, after any operations of several processes and threads in turn.
func TestLose_Model(t *testing.T) {
	t.Parallel()
	names := rapid.SampledFrom(modelFiles)
	operations := rapid.SampledFrom([]string{
		"append", "append-synced", "append-vector", "append-copy", "create", "overwrite", "overwrite-vector", "truncate", "ftruncate",
		"sync-all", "remove", "rename", "rename", "link", "mkdir", "mkdir", "rmdir",
	})
	rapid.Check(t, func(r *rapid.T) {
		d, dir := newDisk(t)
		m := &model{now: map[string]*inode{}, durable: map[string]*inode{}}
		for range 2 {
			for range 2 {
				if errs := script(r, d, dir, m.operations(r, operations, names)...); errs != "" {
					r.Fatal(errs)
				}
			}
			if _, err := d.Lose(t.Context()); err != nil {
				r.Fatal(err)
			}
			if diff := cmp.Diff(m.lose(), contents(r, dir)); diff != "" {
				r.Fatalf("the power loss left (-want +got):\n%s", diff)
			}
		}
	})
}

// operations returns the operations of one process, as its arguments.
func (m *model) operations(r *rapid.T, operations, names *rapid.Generator[string]) []string {
	var all []string
	threads := rapid.SampledFrom([]string{"", "thread "})
	for range 20 {
		op, name, other := operations.Draw(r, "operation"), names.Draw(r, "name"), names.Draw(r, "other")
		if !m.do(op, name, other) {
			continue
		}
		switch op {
		case "mkdir":
			name = "d"
		case "rmdir":
			op, name = "remove", "d"
		case "overwrite", "overwrite-vector":
			other = "XYZ"
		case "rename", "link":
		default:
			other = "xyz"
		}
		all = append(all, threads.Draw(r, "thread")+op+" "+name+" "+other)
	}
	return all
}
