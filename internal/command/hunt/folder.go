package hunt

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/version"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/identity"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/cluster"
	"whitewater/internal/launch"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// subject returns a manifest that says what is tested, and the names of the files in it that are code.
func (f *Command) subject(sys *system.System) (m campaignfolder.Manifest, code []string, err error) {
	described, here := *sys, sys.Here(identity.Here)
	described = *described.Portable()
	described.Machines = false // shards may run where namespaces are forbidden
	digest := func() (text []byte, sum string, err error) {
		text, err = described.Marshal()
		if hub, _, _ := strings.Cut(sys.Client.URL, "/"); sys.Traits().Generated { // its port differs each time
			text = bytes.ReplaceAll(text, []byte(hub), nil)
		}
		return text, fmt.Sprintf("%x", sha256.Sum256(slices.Concat(text, []byte(f.Workload)))), err
	}
	m.System, m.Files = sys.Name, campaignfolder.Files{}
	if _, m.Digest, err = digest(); err != nil {
		return m, nil, err
	}
	described.Command, described.Client.Command = slices.Clone(sys.Command), slices.Clone(sys.Client.Command)
	for i, word := range described.Client.Command {
		if len(here) > 1 {
			described.Client.Command[i] = strings.ReplaceAll(word+"/", here+"/", identity.Here+"/")
			described.Client.Command[i] = strings.TrimSuffix(described.Client.Command[i], "/")
		}
	}
	if sys.Traits().Generated { // the harness itself starts the program
		described.Command[0] = "."
	}
	described.Tests.Folder = "" // its contents count, not its place
	text, sum, err := digest()
	if m.Portable = sum; err != nil {
		return m, nil, err
	}
	if f.built != nil { // its program differs with each build, and does not change during a hunt
		m.Files = f.built.Sources
		return m, nil, nil
	}
	files, err := identity.Of(text, here, func(name string) (string, error) {
		if len(sys.Images()) > 0 && !slices.Contains(slices.Concat(sys.Programs(), sys.Client.Command), name) {
			return "", errors.New("the id of its image covers it")
		}
		return cluster.Program(sys, name, f.launcher.Programs.Dir)
	})
	if err == nil && sys.TestsFolder() != "" {
		maps.Copy(files, identity.OfTests(sys.TestsFolder()))
	}
	for _, role := range system.WithSuiteNode(sys).Roles {
		for _, v := range sys.VolumesOf(role.Container) {
			if err == nil && sys.Compose && strings.HasPrefix(v.HostPath, here+"/") { // other paths belong to the machine
				maps.Copy(files, identity.OfMount(role.Name+":"+v.Target, v.HostPath))
			}
		}
	}
	for name, file := range files {
		if len(sys.Images()) > 0 && strings.HasPrefix(name, "/") && !slices.Contains(slices.Concat(sys.Programs(), sys.Client.Command), name) {
			continue // a path of an image, which the host happens to have too
		}
		if m.Files[name] = file.Digest; file.Code {
			code = append(code, name)
		}
	}
	for _, keys := range sys.Images() {
		m.Files["image "+keys.ImageName()] = keys.Pinned.ID
	}
	return m, code, err
}

// source returns [campaignfolder.Manifest.Source]. Folders store it, so it must depend on nothing that the harness derives.
// It is "" if some of the user's files may be missing from it.
func (f *Command) source(sys *system.System, name string) string {
	files, isWhole := identity.OfDescription(slices.Concat(f.Flags.Args(), f.Files, f.EnvFiles)...)
	if !isWhole || sys.Environment[identity.FileVariable] != "" {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q", name, f.Choices.Flags(), sys.Environment, files)))
}

// noteEnd records how the search has ended, and which programs have changed meanwhile.
func (f *Command) noteEnd(folder *campaignfolder.Folder, sys *system.System, end campaignfolder.End) error {
	now, code, err := f.subject(sys)
	if err != nil {
		return err
	}
	return errors.Join(folder.Update(func(m *campaignfolder.Manifest) {
		for _, name := range m.Files.Differences(now.Files) {
			if m.Files[name] != "" && slices.Contains(code, name) && !slices.Contains(m.Changed, name) {
				m.Changed = append(m.Changed, name)
			}
		}
	}), folder.SetSearch(campaignfolder.Search{Planned: f.For.Seconds(), End: end}))
}

// place chooses the seed and the folder, unless the flags give them.
func (f *Command) place(shard, shards int) {
	f.Seed = launch.Seed(f.Seed)
	f.Dir = cmp.Or(f.Dir, launch.HuntFolder(f.Out, f.Seed, shard, shards))
}

// openFolder creates the folder of a hunt, or opens it if the same hunt is in it.
func (f *Command) openFolder(d repertoire.Repertoire, name string) (*campaignfolder.Folder, error) {
	m, _, err := f.subject(d.System)
	if err != nil {
		return nil, err
	}
	m.Started, m.Without = time.Now(), d.Without
	m.IsChecklist = f.isChecklist
	m.Source, m.Harness = f.source(d.System, name), version.String()
	if d.System.Has(system.NoLoad) {
		m.Scope = system.OnlyHealth
	}
	if m.Shard, m.Shards, err = f.share(); err != nil {
		return nil, err
	}
	if old, err := campaignfolder.Open(f.Dir); f.Dir != "" && !errors.Is(err, campaignfolder.ErrNoHunt) {
		if err != nil {
			return nil, shell.Usage("--dir: %w", err)
		}
		o := old.Manifest
		f.Seed = cmp.Or(f.Seed, o.Seed)
		m.Seed = f.Seed
		if o.Digest != m.Digest && f.beganInRelease(o, d.System, name) {
			o.Digest = m.Digest
		}
		isMerged := o.Shard == 0
		if isMerged && o.IsChecklist && m.Shards == 1 { // see campaignfolder.Folder.Undivide
			o.Shard, o.Shards = 1, 1
		}
		difference := o.Difference(m)
		if o.Shard != m.Shard {
			difference = cmp.Or(difference, "the shards differ")
		}
		if difference != "" {
			return nil, shell.Usage("%s has another %s: %s: choose another --dir; that one was: %s", f.Dir, o.Noun(), difference, o.Again)
		}
		old.Manifest.Format, old.Manifest.Files, old.Manifest.Portable = campaignfolder.Format, m.Files, m.Portable // format 1 has no files
		old.Manifest.Source, old.Manifest.Harness = m.Source, m.Harness
		return old, nil
	}
	if f.Seed == 0 && m.Shards > 1 {
		return nil, shell.Usage("--shard needs a --seed, the same for all shards")
	}
	f.place(m.Shard, m.Shards)
	m.Seed, m.Again = f.Seed, f.again()
	m.Faults, m.Unavailable = d.Faults()
	folder, err := campaignfolder.Create(f.Dir, m)
	if err != nil {
		return nil, shell.Usage("%w", err)
	}
	return folder, runfolder.HideFromGit(folder.Dir)
}
