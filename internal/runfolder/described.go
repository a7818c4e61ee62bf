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

// PlanPath returns the path of the scenario as it ran. A folder without a manifest has it only as it was written.
func (f *Folder) PlanPath() string {
	if f.Manifest.Format == 0 {
		return f.Path(ScenarioFile)
	}
	return f.Path(PlanFile)
}
