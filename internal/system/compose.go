package system

import (
	"os"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// FromCompose is like [ParseWithTests] for the translation of a compose file.
func FromCompose(name string, file *yaml.Node, tests string) (*System, error) {
	return parse(name, tests, func(s *System, validate func(yamlfile.Value)) error {
		s.Compose = true
		if problems := yamlfile.Read(file, s, validate); len(problems) > 0 {
			return &yamlfile.Error{File: name, Problems: problems}
		}
		return nil
	})
}

// validateText checks the placeholders in a word of a command or in a variable. In a compose file, any other ${ belongs to a script.
func (s *System) validateText(v yamlfile.Value, text string) {
	if !s.Compose {
		v.Placeholders(text, s.placeholders(false))
		return
	}
	yamlfile.Expand(text, func(name string) string {
		v.Placeholders("${"+name+"}", s.placeholders(false))
		return ""
	})
}

// PortName returns the name of a port that a compose file gives only by its number.
func PortName(number int) string { return "p" + strconv.Itoa(number) }

// CompleteFromImages sets what a compose file leaves to its images, which must be pinned. A service that can write to no volume has no
// data. One that names no ports has those of its image, unless it runs another program.
func (s *System) CompleteFromImages() {
	holdsData := func(v Volume) bool {
		info, err := os.Stat(v.HostPath)
		return !v.ReadOnly && (err != nil || info.IsDir())
	}
	for i := range s.Roles {
		r := &s.Roles[i]
		if !s.Compose || r.Pinned == nil {
			continue
		}
		if r.Data == nil && len(r.Pinned.Volumes) == 0 && !slices.ContainsFunc(s.VolumesOf(r.Container), holdsData) {
			r.Data, r.Watched = new(false), true
		}
		r.Presumed = r.Presumed || s.leavesReadinessToImage(*r)
		if len(r.Ports) == 0 && len(r.Pinned.Ports) > 0 && !r.Once && r.runsImagesProgram() {
			r.PortNumbers, r.Client = map[string]int{}, new(false)
			for _, number := range r.Pinned.Ports {
				r.Ports, r.PortNumbers[PortName(number)] = append(r.Ports, PortName(number)), number
			}
			r.MayEnd = false
		}
	}
}

// leavesReadinessToImage reports whether only the image makes a service look like a server, although the file may give it other work.
func (s *System) leavesReadinessToImage(r Role) bool {
	needed := slices.ContainsFunc(s.Roles, func(other Role) bool { return other.DependsOn[r.Name] == Healthy })
	if needed || r.Once || r.Ready != nil || len(r.Ports) > 0 || r.Healthcheck != nil && len(r.Healthcheck.Test) > 0 && !r.Healthcheck.Disable {
		return false
	}
	checked := r.NextHealthcheck(0) > 0
	if r.runsImagesProgram() {
		return len(r.Env)+len(r.Command) > 0 && (checked || len(r.Pinned.Ports) > 0)
	}
	return checked
}

// runsImagesProgram reports whether a role adds at most options to the command of its image.
func (r Role) runsImagesProgram() bool {
	added := r.Command
	if n := len(r.Pinned.Command); len(added) >= n && slices.Equal(added[:n], r.Pinned.Command) {
		added = added[n:]
	}
	return r.Entrypoint == nil && (len(added) == 0 || strings.HasPrefix(added[0], "-"))
}
