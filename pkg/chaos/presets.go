package chaos

import (
	"maps"
	"slices"
	"strings"

	"whitewater/pkg/chaos/fault"
)

// Preset is a preset of package fault, and the links that have it.
type Preset struct {
	Name   string        `json:"name"`
	Faults []fault.Fault `json:"faults"`
	Links  []string      `json:"links"`
}

func presetFaults(name string) ([]fault.Fault, error) {
	all := fault.Presets()
	if faults, ok := all[name]; ok {
		return faults, nil
	}
	return nil, ErrPresetNotFound.more(": %.64q; there are %s", name, strings.Join(slices.Sorted(maps.Keys(all)), ", "))
}

// AddPreset adds the faults of a preset to links.
type AddPreset struct {
	Targets
	Name string `json:"name"`
}

// Validate implements Change.
func (a AddPreset) Validate() error {
	if _, err := presetFaults(a.Name); err != nil {
		return err
	}
	return a.Targets.Validate()
}

func (a AddPreset) apply(st *step) (Preset, error) {
	faults, err := presetFaults(a.Name)
	if err != nil {
		return Preset{}, err
	}
	p := Preset{Name: a.Name, Faults: faults}
	for _, f := range faults {
		added, err := AddFault{a.Targets, f}.apply(st)
		if err != nil {
			return Preset{}, err
		}
		p.Links = added.Links
	}
	return p, nil
}

// RemovePreset removes the faults of a preset from every link.
type RemovePreset struct {
	Name string `json:"name"`
}

// Validate implements Change.
func (r RemovePreset) Validate() error {
	_, err := presetFaults(r.Name)
	return err
}

func (r RemovePreset) apply(st *step) (Preset, error) {
	faults, err := presetFaults(r.Name)
	if err != nil {
		return Preset{}, err
	}
	links, err := st.removeFaults("", faultNames(faults)...)
	if err != nil {
		return Preset{}, ErrPresetNotFound.more(": no link has %s", r.Name)
	}
	return Preset{r.Name, faults, links}, nil
}

// Presets returns all presets, sorted by name.
func (s *Server) Presets() []Preset {
	active := s.Faults()
	all := fault.Presets()
	var shown []Preset
	for _, name := range slices.Sorted(maps.Keys(all)) {
		p := Preset{Name: name, Faults: all[name], Links: []string{}}
		for _, link := range slices.Sorted(maps.Keys(active)) {
			if slices.Contains(faultNames(active[link]), p.Faults[0].Name) {
				p.Links = append(p.Links, link)
			}
		}
		shown = append(shown, p)
	}
	return shown
}

func faultNames(faults []fault.Fault) []string {
	names := make([]string, 0, len(faults))
	for _, f := range faults {
		names = append(names, f.Name)
	}
	return names
}
