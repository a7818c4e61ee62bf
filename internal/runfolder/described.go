package runfolder

import (
	"fmt"
	"os"

	"whitewater/internal/system"
)

// System reads the system as it ran.
func (f *Folder) System() (*system.System, error) {
	if f.Manifest.Format == 0 {
		return f.inferSystem()
	}
	text, err := os.ReadFile(f.Path(SystemFile))
	if err != nil {
		return nil, err
	}
	s, err := system.Unmarshal(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.Path(SystemFile), err)
	}
	return s, nil
}

// ReplacePlan stores the plan of a run that has got further rounds. A reader sees either plan whole.
func ReplacePlan(f *Folder, text []byte) error {
	for _, name := range []string{ScenarioFile, PlanFile} {
		if err := os.WriteFile(f.Path(name)+".new", text, 0o644); err != nil {
			return err
		}
		if err := os.Rename(f.Path(name)+".new", f.Path(name)); err != nil {
			return err
		}
	}
	return nil
}

// PlanPath returns the path of the scenario as it ran. A folder without a manifest has it only as it was written.
func (f *Folder) PlanPath() string {
	if f.Manifest.Format == 0 {
		return f.Path(ScenarioFile)
	}
	return f.Path(PlanFile)
}
