package system

import (
	"errors"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
)

// Volume is an entry of Container.Volumes. It has a name, a host path, or neither.
type Volume struct {
	Name     string
	HostPath string // absolute
	Target   string // where the node sees it
	ReadOnly bool
}

var volumeName = regexp.MustCompile(`^[a-zA-Z0-9][a-zA-Z0-9_.-]*$`)

// VolumesOf returns the volumes of some keys. Of two with the same target, the later counts.
func (s *System) VolumesOf(c Container) (all []Volume) {
	for _, text := range c.Volumes {
		if v, err := s.volume(text); err == nil { // System.validate has reported the others
			all = append(slices.DeleteFunc(all, func(earlier Volume) bool { return earlier.Target == v.Target }), v)
		}
	}
	return all
}

// HostPath returns the absolute form of a path that may begin with ${here}, or be relative to the system file.
func (s *System) HostPath(text string) string {
	if text = s.Here(text); filepath.IsAbs(text) {
		return filepath.Clean(text)
	}
	return filepath.Join(s.folder, text)
}

func (s *System) volume(text string) (v Volume, err error) {
	parts := strings.Split(text, ":")
	if last := len(parts) - 1; last == 2 || last == 1 && slices.Contains([]string{"ro", "rw"}, parts[1]) {
		for option := range strings.SplitSeq(parts[last], ",") {
			if !slices.Contains([]string{"ro", "rw", "z", "Z", "cached", "delegated", "consistent"}, option) { // only the first two matter without SELinux and macOS
				return v, errors.New("after the second colon, write ro or rw")
			}
			v.ReadOnly = v.ReadOnly || option == "ro"
		}
		parts = parts[:last]
	}
	if v.Target = path.Clean(s.Here(parts[len(parts)-1])); len(parts) > 2 || !isMountPoint(v.Target) {
		return v, errors.New("write /path, name:/path or ./host/path:/path; the node's path must be below /")
	}
	switch source := s.Here(parts[0]); {
	case len(parts) == 1:
	case strings.HasPrefix(source, ".") || filepath.IsAbs(source):
		v.HostPath = s.HostPath(parts[0])
	case volumeName.MatchString(source):
		v.Name = source
	default:
		return v, errors.New("before the colon, write a name, or a path that begins with . or /")
	}
	return v, nil
}

func isMountPoint(target string) bool { return path.IsAbs(target) && path.Clean(target) != "/" }

// Portable returns the system as it is the same on each machine: an image is known by its id alone, wherever it has come from, and the
// host paths beside the file begin with ${here}.
func (s *System) Portable() *System {
	portable := *s
	portable.Roles = slices.Clone(s.Roles)
	all := []*Container{&portable.Container, &portable.suite.Container}
	for i := range portable.Roles {
		all = append(all, &portable.Roles[i].Container)
		portable.Roles[i].Publish = nil // no run opens these ports
	}
	for _, c := range all {
		if c.Volumes = slices.Clone(c.Volumes); c.Pinned != nil {
			c.Pinned = &Pinned{ID: c.Pinned.ID}
		}
		for i, text := range c.Volumes {
			if strings.HasPrefix(text, ".") {
				c.Volumes[i] = "${" + valueHere + "}/" + text
			}
		}
	}
	return &portable
}

// Home returns the position of the node whose data directory holds a volume of the i-th node, in a cluster of this size, and how it mounts it.
//
// Each node has its own, unless several roles name the volume. All their nodes then share it. It is kept by a node that may write to
// it and that faults can hit, and of those by the first with the fewest volumes, because a node that looks at the data of others mounts many.
// In a compose file, replicas share a volume too, and so do the services that name one host path.
func (s *System) Home(v Volume, i, nodes int) (keeper int, kept Volume) {
	same := func(other Volume) bool {
		return v.Name != "" && other.Name == v.Name || s.Compose && v.HostPath != "" && other.HostPath == v.HostPath
	}
	roles, last := map[string]bool{}, map[bool]int{true: 1}
	var best []int
	for node := range nodes {
		role := s.Roles.Of(node)
		all := s.VolumesOf(role.Container)
		at := slices.IndexFunc(all, same)
		if at < 0 {
			continue
		}
		roles[role.Name] = true
		if rank := []int{last[all[at].ReadOnly], last[!role.IsExposed()], last[role.Once || role.MayEnd], len(all)}; best == nil || slices.Compare(rank, best) < 0 {
			keeper, kept, best = node, all[at], rank
		}
	}
	if len(roles) < 2 && !s.Compose || !roles[s.Roles.Of(i).Name] {
		return i, v
	}
	return keeper, kept
}

func validateMounts(s *System, v yamlfile.Value, c Container) {
	for i, text := range c.Volumes {
		v.At("volumes", i).Placeholders(text, []string{valueHere})
		if _, err := s.volume(text); err != nil {
			v.At("volumes", i).Wrong("%q: %v", text, err)
		}
	}
	for _, target := range c.Tmpfs {
		if !isMountPoint(target) || strings.Contains(target, ":") {
			v.At("tmpfs").Wrong("%q: write a folder below /, without options", target)
		}
	}
}
