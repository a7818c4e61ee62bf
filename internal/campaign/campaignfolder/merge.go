package campaignfolder

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/campaign/listed"
)

// ErrMerge says that the folders that were named cannot be merged. Nothing was written.
var ErrMerge = errors.New("cannot merge")

// Find opens the hunts in dir and in the folders directly below it. Without any, the error is ErrNoHunt.
func Find(dir string) ([]*Folder, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrPermission) {
		return nil, err
	}
	dirs := []string{dir}
	for _, e := range entries {
		dirs = append(dirs, filepath.Join(dir, e.Name()))
	}
	var found []*Folder
	for _, d := range dirs {
		if f, err := Open(d); err == nil {
			found = append(found, f)
		} else if !errors.Is(err, ErrNoHunt) {
			return nil, err
		}
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%s: %w", dir, ErrNoHunt)
	}
	return found, nil
}

// Merge joins at least one folder of a hunt, shards or merged ones, in the folder out. If out has an earlier merge of that hunt, it keeps
// those results too. Merge changes nothing outside out, which may be the parent of the inputs. again is the command that continues the
// whole hunt, if there is one.
func Merge(out string, inputs []*Folder, again string) (*Folder, error) {
	like := inputs[max(0, slices.IndexFunc(inputs, func(f *Folder) bool { return f.Manifest.identified() }))]
	for _, in := range inputs {
		if err := sameHunt(like, in); err != nil {
			return nil, err
		}
	}
	if _, err := target(out, like); err != nil { // before the lock leaves its file there
		return nil, err
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return nil, err
	}
	unlock, err := (&Folder{Dir: out}).Lock()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrMerge, err)
	}
	defer unlock()
	merged, err := target(out, like)
	if err != nil {
		return nil, err
	}
	all := union{dir: merged.Dir, manifest: merged.Manifest, failures: map[string]source{}}
	all.manifest.Format, all.manifest.Merged, all.manifest.Searches = Format, nil, map[int]Search{}
	if like.Manifest.identified() {
		all.manifest.Files, all.manifest.Portable = like.Manifest.Files, like.Manifest.Portable
	}
	all.manifest.Accepted = like.Manifest.Accepted
	all.manifest.Proposes = like.Manifest.Proposes
	all.manifest.Again = cmp.Or(again, all.manifest.Again)
	for _, in := range append([]*Folder{merged}, inputs...) { // out comes first, so that an equal example is not copied again
		if err := all.add(in); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrMerge, err)
		}
	}
	return merged, all.write(merged)
}

func sameHunt(a, b *Folder) error {
	if difference := a.Manifest.Difference(b.Manifest); difference != "" {
		return fmt.Errorf("%w %s and %s: %s: all shards need the same system and build, the same --seed and --faults, and the same n in --shard i/n",
			ErrMerge, a.Dir, b.Dir, difference)
	}
	return nil
}

// target returns the earlier merge in out, or an empty one that is not written yet.
func target(out string, like *Folder) (*Folder, error) {
	earlier, err := Open(out)
	switch {
	case err == nil && earlier.Manifest.Shard != 0:
		return nil, fmt.Errorf("%w into %s: a hunt has run in it: choose a new folder", ErrMerge, out)
	case err == nil:
		return earlier, sameHunt(earlier, like)
	case !errors.Is(err, ErrNoHunt):
		return nil, fmt.Errorf("%w: %w", ErrMerge, err)
	}
	if info, err := os.Stat(out); err == nil && !info.IsDir() {
		return nil, fmt.Errorf("%w into %s: it is a file: choose a new folder", ErrMerge, out)
	}
	for _, name := range []string{runsFile, failuresDir, PageFile, JUnitFile, SummaryFile} {
		if _, err := os.Lstat(filepath.Join(out, name)); err == nil {
			return nil, fmt.Errorf("%w into %s: it has another %s: choose a new folder", ErrMerge, out, name)
		}
	}
	m := like.Manifest
	return &Folder{Dir: out, Manifest: Manifest{
		Format: Format, System: m.System, Digest: m.Digest, Portable: m.Portable, Files: m.Files, Without: m.Without,
		Seed: m.Seed, Shards: m.Shards, Started: m.Started, Scope: m.Scope, IsChecklist: m.IsChecklist, Source: m.Source, Harness: m.Harness,
	}}, nil
}

// union is what several folders of a hunt have together.
type union struct {
	dir      string // where it is written
	manifest Manifest
	runs     []Run
	folders  []*Folder
	list     *Checklist
	journal  []listed.Decision
	failures map[string]source // by cause
}

// source is a failure and the folder that has its smallest example.
type source struct {
	Failure
	folder *Folder
	dir    string // of the failure there, where it may have another cause
}

func (u *union) add(f *Folder) error {
	runs, failures, err := f.results()
	if err != nil {
		return err
	}
	list, err := f.Checklist()
	if err != nil {
		return err
	}
	decisions, err := f.Decisions()
	if err != nil {
		return err
	}
	u.list = u.list.with(list)
	u.journal = joinDecisions(u.journal, decisions)
	u.folders = append(u.folders, f)
	u.addManifest(f.Manifest)
	if list != nil || !f.Manifest.IsChecklist { // otherwise nobody knows the faults of that shard
		u.addShards(f.Manifest, runs)
	}
	renamed := map[string]Failure{}
	for _, own := range failures {
		failure := own
		if f.Dir != u.dir {
			failure = u.named(own)
		}
		renamed[own.Cause] = failure
		best, ok := u.failures[failure.Cause]
		first, triggers := best.Failure, slices.Concat(best.Triggers, failure.Triggers)
		if !ok || failure.At < first.At {
			first = failure
		}
		if !ok || failure.replaces(best.Failure) {
			best = source{failure, f, f.FailureDir(own.Cause)}
		}
		best.Run, best.At, best.Triggers = first.Run, first.At, joinTriggers(best.Triggers, triggers)
		u.failures[failure.Cause] = best
	}
	for _, r := range runs {
		if failure, ok := renamed[r.Cause]; ok {
			r.CountUnder(failure)
		}
		u.runs = append(u.runs, r)
	}
	return nil
}

// named returns a failure with the cause that its bug has in the union. Each shard gives the plain cause to the bug that it finds first.
func (u *union) named(f Failure) Failure {
	for _, cause := range slices.Sorted(maps.Keys(u.failures)) {
		if other := u.failures[cause]; other.Key == f.Key && f.Divisible() && other.Divisible() && !other.differs(f) {
			f.Cause, f.WithoutFault = other.Cause, other.WithoutFault
			return f
		}
	}
	if u.failures[f.Cause].differs(f) {
		return f.Apart()
	}
	return f
}

// addShards notes the shards of a folder, and how far they have come. A shard stays missing without a run of the hunt's programs.
func (u *union) addShards(other Manifest, runs []Run) {
	m := &u.manifest
	if m.identified() && !other.identified() {
		return
	}
	for shard, s := range other.searches(runs) {
		m.Searches[shard] = further(m.Searches[shard], s)
	}
	shards := slices.Concat(m.Merged, other.Merged)
	if other.Shard != 0 && slices.ContainsFunc(runs, m.Vouches) {
		shards = append(shards, other.Shard)
	}
	slices.Sort(shards)
	m.Merged = slices.Compact(shards)
}

// addManifest takes the faults of all machines together.
func (u *union) addManifest(other Manifest) {
	m := &u.manifest
	m.Changed = seen{}.add(slices.Concat(m.Changed, other.Changed))
	if other.Started.Before(m.Started) {
		m.Started = other.Started
	}
	m.Faults = seen{}.add(slices.Concat(m.Faults, other.Faults))
	unavailable := map[string]string{}
	maps.Copy(unavailable, other.Unavailable)
	maps.Copy(unavailable, m.Unavailable)
	maps.DeleteFunc(unavailable, func(kind, _ string) bool { return slices.Contains(m.Faults, kind) })
	m.Unavailable = unavailable
}

// write first marks the folder as a merged one, and lists the new shards last. So a merge that is killed claims no more than it has,
// and can be repeated.
func (u *union) write(out *Folder) error {
	if err := out.saveManifest(); err != nil {
		return err
	}
	for _, s := range u.failures {
		if s.folder != out {
			if err := replaceTree(out.FailureDir(s.Cause), s.dir); err != nil {
				return err
			}
		}
		if err := out.SaveFailure(s.Failure); err != nil {
			return err
		}
	}
	for _, f := range u.folders {
		if err := out.copyKept(f); err != nil {
			return err
		}
	}
	if len(u.journal) > 0 {
		if err := replaceLines(out.path(DecisionsFile), u.journal); err != nil {
			return err
		}
	}
	if u.list != nil {
		if err := errors.Join(out.joinMemories(u.folders), out.SaveChecklist(*u.list)); err != nil {
			return err
		}
	}
	if err := out.replaceRuns(distinct(u.runs)); err != nil {
		return err
	}
	out.Manifest = u.manifest
	return out.saveManifest()
}

// replaceTree replaces a folder by a copy of another.
func replaceTree(dir, from string) error {
	return replaceTreeWithout(dir, from, func(string) bool { return false })
}

func replaceTreeWithout(dir, from string, isLeftOut func(path string) bool) error {
	if err := os.RemoveAll(dir + unfinished); err != nil {
		return err
	}
	if err := copyTree(dir+unfinished, from, isLeftOut); err != nil {
		return errors.Join(fmt.Errorf("copy %s: %w", from, err), os.RemoveAll(dir+unfinished))
	}
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	return os.Rename(dir+unfinished, dir)
}
