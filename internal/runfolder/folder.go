package runfolder

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"

	"whitewater/pkg/harness/record"
)

// The files of a run folder.
const (
	ManifestFile      = "manifest.json"
	SystemFile        = "system.yaml"
	PlanFile          = "plan.yaml"
	ScenarioFile      = "scenario.yaml"
	SeedFile          = "seed"
	JournalFile       = "journal.jsonl"
	HistoryFile       = "history.jsonl"
	SamplesFile       = "samples.jsonl"
	MessagesFile      = "messages.jsonl"
	OlderMessagesFile = "messages-older.jsonl"
	LogsFile          = "logs.json"
	WitnessFile       = "witness.json"
	HarnessLog        = "harness.log"
	FaultsFile        = "faults.jsonl"
	ResultFile        = "result.json"
	PictureFile       = "linearizability.html"
	ReportFile        = "report.html"
)

// ProxyName is the proxy's name in the samples, beside the names of the nodes.
const ProxyName = "proxy"

// ErrNoRun is returned by Open for a folder that no run has written.
var ErrNoRun = errors.New("not the folder of a run: it has neither manifest.json nor result.json")

// Folder is the folder of one run.
type Folder struct {
	Dir      string
	Manifest Manifest
}

// Description is what a run is about to do, as the texts of three files.
type Description struct{ System, Plan, Scenario []byte }

// Create begins the folder of a run.
func Create(dir string, m Manifest, d Description) (*Folder, error) {
	m.Format = Format
	m.Fields = true
	m.LastWords = true
	f := &Folder{Dir: dir, Manifest: m}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	files := map[string][]byte{SystemFile: d.System, PlanFile: d.Plan, ScenarioFile: d.Scenario, SeedFile: []byte(strconv.FormatUint(m.Seed, 10) + "\n")}
	for name, text := range files {
		if err := os.WriteFile(f.Path(name), text, 0o644); err != nil {
			return nil, err
		}
	}
	return f, f.WriteJSON(ManifestFile, m)
}

// MessagesPaused is the kind of the event in MessagesFile after which the recording paused because of heavy load.
const MessagesPaused = "paused"

// Open opens the folder of a run. It changes nothing in it.
func Open(dir string) (*Folder, error) {
	f := &Folder{Dir: dir}
	var version struct{ Format int }
	switch err := f.ReadJSON(ManifestFile, &version); {
	case errors.Is(err, fs.ErrNotExist):
		return f, f.inferManifest()
	case err != nil:
		return nil, err
	case version.Format > Format:
		return nil, fmt.Errorf("%s has format %d, and this harness reads only up to format %d: use the harness that wrote it, or a newer one", dir, version.Format, Format)
	}
	return f, f.ReadJSON(ManifestFile, &f.Manifest)
}

// Path returns the path of a file in the folder.
func (f *Folder) Path(name string) string { return filepath.Join(f.Dir, name) }

// ReadJSON reads a file with one JSON value.
func (f *Folder) ReadJSON(name string, into any) error {
	text, err := os.ReadFile(f.Path(name))
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, into); err != nil {
		return fmt.Errorf("%s: %w", f.Path(name), err)
	}
	return nil
}

// WriteJSON replaces a file with one JSON value. A reader sees the old value or the new one, never a part.
func (f *Folder) WriteJSON(name string, value any) error {
	text, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	if err := os.WriteFile(f.Path(name)+".new", append(text, '\n'), 0o644); err != nil {
		return err
	}
	return os.Rename(f.Path(name)+".new", f.Path(name))
}

// Each calls visit with the value in each line of a file. It ignores a last line that is incomplete.
func Each[T any](f *Folder, name string, visit func(T)) (err error) {
	file, err := os.Open(f.Path(name))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	for number, lines := 1, record.NewReader(file); ; number++ {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		var value T
		if err == nil {
			err = json.Unmarshal(line, &value)
		}
		if err != nil {
			return fmt.Errorf("%s:%d: %w", file.Name(), number, err)
		}
		visit(value)
	}
}

// Find returns dir if it is the folder of a run, or else the folders of runs directly below it. It is an error if there are none.
func Find(dir string) ([]string, error) {
	isRun := func(dir string) bool {
		_, noManifest := os.Stat(filepath.Join(dir, ManifestFile))
		_, noResult := os.Stat(filepath.Join(dir, ResultFile))
		return noManifest == nil || noResult == nil
	}
	if isRun(dir) {
		return []string{dir}, nil
	}
	entries, err := os.ReadDir(dir)
	var found []string
	for _, e := range entries {
		if inner := filepath.Join(dir, e.Name()); isRun(inner) {
			found = append(found, inner)
		}
	}
	if err == nil && len(found) == 0 {
		err = fmt.Errorf("%s: %w", dir, ErrNoRun)
	}
	return found, err
}
