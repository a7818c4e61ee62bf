package hunt

import (
	"embed"
	"io/fs"

	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/suite"
	"whitewater/pkg/harness/system"
)

// released has the shipped system files as RELEASE/NAME.yaml, if they have changed since. make upgrade-test names those that are missing.
//
//go:embed released
var released embed.FS

// beganInRelease reports whether a hunt was begun with the same flags, and with a released version of the shipped system "name".
func (f *Command) beganInRelease(old huntfolder.Manifest, name string) bool {
	name = suite.ShippedName(name)
	releases, _ := fs.Glob(released, "released/*") // the pattern is correct
	for _, release := range releases {
		text, err := released.ReadFile(release + "/" + name + ".yaml")
		if err != nil {
			continue
		}
		sys, err := system.Parse(name, text)
		if err != nil || f.Apply(sys) != nil {
			continue
		}
		if then, _, err := f.subject(sys); err == nil && (then.Digest == old.Digest || then.Portable == old.Portable) {
			return true
		}
	}
	return false
}
