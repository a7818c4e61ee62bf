package recording

import (
	"cmp"
	"context"
	"debug/buildinfo"
	"os"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/version"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/host"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// versionTime is how long a program may take to print its version.
const versionTime = 10 * time.Second

// Programs describes the programs of a run for its manifest. One that cannot be found is left out; starting it reports that.
func Programs(ctx context.Context, p *plan.Plan, sys *system.System, bin string, proxyCommand []string) (all []runfolder.Program) {
	have := cluster.Programs(sys, bin)
	built := func(path string) string { return builtFrom(have.File(path)) }
	add := func(role, name string, version func(path string) string) {
		path, err := have.Find(name)
		if err != nil {
			return
		}
		if info, err := os.Stat(have.File(path)); err == nil {
			all = append(all, runfolder.Program{Role: role, Path: path, Version: version(path), Bytes: info.Size(), Modified: info.ModTime()})
		}
	}
	if self, err := os.Executable(); err == nil {
		add("harness", self, func(string) string { return version.String() })
	}
	add("proxy", append(slices.Clone(proxyCommand), "chaosproxy")[0], built)
	var seen []string
	for _, own := range sys.Kinds() {
		if len(own.Command) == 0 || own.HasImage() || slices.Contains(seen, own.Command[0]) {
			continue
		}
		node := own.Command[0]
		if seen = append(seen, node); sys.Mutant != nil && p.NeedsMutants() {
			node = sys.Mutant.Program
		}
		add("node", node, func(path string) string { return cmp.Or(printedVersion(ctx, have, path, own.Version), built(path)) })
	}
	for _, keys := range sys.Images() {
		if pinned := keys.Pinned; pinned != nil {
			all = append(all, runfolder.Program{Role: "image", Path: keys.ImageName(), Version: pinned.ID, Digest: pinned.Digest})
		}
	}
	if len(sys.Client.Command) > 0 {
		add("client", sys.Client.Command[0], built)
	}
	return all
}

// builtFrom returns the module and the commit of a Go program, and "" for other programs.
func builtFrom(path string) string {
	info, err := buildinfo.ReadFile(path)
	if err != nil {
		return ""
	}
	text := info.Main.Path + " " + info.Main.Version
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" {
			text += ", revision " + s.Value
		}
	}
	return strings.TrimSpace(text)
}

// printedVersion returns the first line that a program prints with these arguments; "" if there are none, or if it fails.
func printedVersion(ctx context.Context, have host.Programs, path string, args []string) string {
	if len(args) == 0 {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, versionTime)
	defer cancel()
	var output strings.Builder
	if end, err := have.Run(ctx, append([]string{path}, args...), &output, &output); err != nil || end.Code != 0 {
		return ""
	}
	line, _, _ := strings.Cut(strings.TrimSpace(output.String()), "\n")
	return line
}
