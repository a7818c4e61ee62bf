package runfolder

import (
	"errors"
	"io/fs"
)

// ServicesFile has a [Service] for each name of a service.
const ServicesFile = "services.json"

// Service is what a run has shown about the faults that a service can have.
type Service struct {
	Points    []string `json:"points,omitempty"`    // that its nodes have passed
	Completed bool     `json:"completed,omitempty"` // it has done its work, and exited
}

// Services reads ServicesFile. It returns nil if the run has none.
func (f *Folder) Services() (all map[string]Service, err error) {
	if err = f.ReadJSON(ServicesFile, &all); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return all, err
}
