package version

import (
	"cmp"
	"runtime/debug"
	"strings"
)

// Unknown stands for what the build did not record.
const Unknown = "unknown"

// stamp is "VERSION REVISION". Only the linker sets it.
var stamp string

// Build names the source of a program.
type Build struct {
	Version  string // the commit's tag, or a pseudo-version after the last release; it ends in +dirty if there were uncommitted changes
	Revision string // the commit's hash
}

// String returns the version and the commit of this program, as --version prints them after the program's name.
func String() string { return Read().String() }

// Read returns the build of this program.
func Read() Build {
	info, _ := debug.ReadBuildInfo() // nil if there is none
	return from(stamp, info)
}

func from(stamp string, info *debug.BuildInfo) Build {
	if version, revision, ok := strings.Cut(stamp, " "); ok {
		return Build{Version: version, Revision: revision}
	}
	b := Build{Version: Unknown, Revision: Unknown}
	if info == nil {
		return b
	}
	b.Version = cmp.Or(info.Main.Version, Unknown)
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			b.Revision = s.Value
		}
	}
	return b
}

func (b Build) String() string { return b.Version + ", revision " + b.Revision }
