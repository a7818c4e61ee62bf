package runfolder

import (
	"errors"
	"io/fs"
)

// FunctionsFile has the [Functions] of a run with a survey.
const FunctionsFile = "functions.json"

// Functions says which functions of their programs the nodes have called.
type Functions struct {
	Untraced string                     `json:"untraced,omitempty"` // why that could not be seen
	Surveys  []Survey                   `json:"surveys,omitempty"`
	Reached  map[string]map[string]bool `json:"reached,omitempty"` // in the whole run, by package and name
}

// Survey has the functions that were called during one step.
type Survey struct {
	Step   string   `json:"step"`
	Called []string `json:"called"`
}

// Functions returns nil for a run without a survey.
func (f *Folder) Functions() (all *Functions, err error) {
	if err = f.ReadJSON(FunctionsFile, &all); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return all, err
}
