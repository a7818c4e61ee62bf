package container

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/system"
	"whitewater/internal/system/image"
)

// Preview shows the files that a new node will see, without mounting anything: those of its image and of its host paths.
type Preview struct {
	view      view
	path, dir string
}

// NewPreview takes the system of one node.
func NewPreview(img image.Image, own *system.System) Preview {
	v, volumes := view{{Source: img.Root}}, own.VolumesOf(own.Container)
	slices.SortFunc(volumes, func(a, b system.Volume) int { return cmp.Compare(a.Target, b.Target) })
	for _, one := range volumes {
		if source, err := filepath.EvalSymlinks(one.HostPath); one.HostPath != "" && err == nil {
			v = append(v, mount{Source: source, Target: v.resolve(one.Target)})
		}
	}
	return Preview{v, pathOf(img), path.Join("/", cmp.Or(own.WorkingDir, img.Config.WorkingDir))}
}

// File returns where the harness finds a file. A relative name is that of a program, or of a file in the working folder.
func (p Preview) File(name string) string {
	if program, err := p.view.find(name, p.path, p.dir); err == nil {
		name = program
	} else if !path.IsAbs(name) {
		name = path.Join(p.dir, name)
	}
	return p.view.file(name)
}

// List returns the names in a folder, in order. These include the ways to mount points that the image lacks.
func (p Preview) List(dir string) (names []string, err error) {
	entries, err := os.ReadDir(p.view.file(dir))
	for _, e := range entries {
		names = append(names, e.Name())
	}
	for _, m := range p.view[1:] {
		if rest, ok := below(p.view.resolve(dir), m.Target); ok && rest != "" {
			name, _, _ := strings.Cut(rest[1:], "/")
			names, err = append(names, name), nil
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names))), err
}
