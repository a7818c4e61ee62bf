package campaignfolder

import (
	"fmt"
	"os"
	"path/filepath"

	"whitewater/internal/base/phrase"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

const (
	warningsDir = "warnings"
	mostWarned  = 40 // folders in warningsDir
)

// Warning is a warning of a run.
type Warning struct {
	Check string   `json:"check"`
	Text  string   `json:"text"`
	After []string `json:"after,omitempty"` // the faults of its round that had begun; all of the run if it has no single moment
}

// path returns the folder of its example, relative to the hunt's. It is equal for warnings that begin alike, apart from numbers and
// identifiers. The end of a long one may be cut off, or quote whatever a node has printed last.
func (w Warning) path() string {
	const compared = 200
	text := phrase.Cut(value.ReplaceAllString(phrase.WithFormerPlurals(w.Text), "0"), compared)
	return filepath.Join(warningsDir, filepath.Base(FailurePath(w.Check+" "+text)))
}

// WarningGroup is the runs that have equal warnings.
type WarningGroup struct {
	Warning         // of the run with the fewest faults before it
	Runs    int     `json:"runs"`
	First   int     `json:"first"`            // the number of the first
	At      float64 `json:"at"`               // of the first
	Folder  string  `json:"folder,omitempty"` // of one that has passed, relative to the hunt's; "": none is kept
}

func (r Run) warnings() []Warning {
	all := r.Warnings
	if len(all) == 0 && r.Noted != "" {
		all = append(all, Warning{Check: "writes", Text: r.Noted})
	}
	if len(r.Warnings) == 0 && r.Late != "" {
		all = append(all, Warning{Check: plan.FindCommand, Text: r.Late})
	}
	return all
}

func (f *Folder) groupWarnings(runs []Run) (all []WarningGroup) {
	index, counted := map[string]int{}, map[string]bool{}
	for _, r := range runs {
		for _, w := range r.warnings() {
			path := w.path()
			if _, known := index[path]; !known {
				index[path] = len(all)
				all = append(all, WarningGroup{Warning: w, First: r.Number, At: r.At})
				if f.has(path) {
					all[index[path]].Folder = path
				}
			}
			g := &all[index[path]]
			if len(w.After) < len(g.After) {
				g.Warning = w
			}
			if key := fmt.Sprint(r.Number, path); !counted[key] {
				counted[key] = true
				g.Runs++
			}
		}
	}
	return all
}

func (f *Folder) has(path string) bool {
	_, err := os.Lstat(f.path(path))
	return err == nil
}

// KeepWarned copies a run without its nodes' data for each of its warnings that has no example yet. It returns the new folders.
func (f *Folder) KeepWarned(warnings []Warning, dir string) (kept []string, err error) {
	for _, w := range warnings {
		examples, _ := os.ReadDir(f.path(warningsDir)) // there may be none yet
		if f.has(w.path()) || len(examples) >= mostWarned {
			continue
		}
		run, err := runfolder.Open(dir)
		if err != nil {
			return nil, err
		}
		if err := run.DeleteData(); err != nil {
			return nil, err
		}
		if err := replaceTree(f.path(w.path()), dir); err != nil {
			return nil, err
		}
		kept = append(kept, f.path(w.path()))
	}
	return kept, nil
}
