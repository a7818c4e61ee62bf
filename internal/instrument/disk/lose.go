//go:build linux && (amd64 || arm64)

package disk

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"whitewater/internal/base/plural"
)

// Lose simulates a power loss: it undoes every change that is not durable. Whatever remains counts as durable from then on.
// Kill the program first; Lose waits until all the program's processes have ended. If some file operations were not tracked, Lose undoes
// nothing and returns ErrUnsupported.
func (d *Disk) Lose(ctx context.Context) (Loss, error) { return d.LoseSome(ctx, KeepNothing, 0) }

// LoseSome is like Lose, but the outcome says which changes survive although they are not durable. The seed decides the details.
func (d *Disk) LoseSome(ctx context.Context, outcome Outcome, seed uint64) (Loss, error) {
	losses, err := d.LoseWith(ctx, nil, outcome, seed)
	return losses[0], err
}

// LoseWith is LoseSome for d and for disks that have joined it, at one moment. It returns a loss for each, d's first. Any further disks of
// the file system keep their changes; if these depend on lost ones, nothing is undone, and [Loss.NotObserved] says so.
func (d *Disk) LoseWith(ctx context.Context, others []*Disk, outcome Outcome, seed uint64) ([]Loss, error) {
	p := powerLoss{d, append([]*Disk{d}, others...), make([]Loss, 1+len(others)), renumbering{map[identity]uint64{}, map[string]*Disk{}}}
	if !slices.Contains(Outcomes(), outcome) {
		return p.losses, fmt.Errorf("%q is no outcome of a power loss: use one of %q", outcome, Outcomes())
	}
	for _, one := range p.victims {
		if one.fileSystem != d.fileSystem {
			return p.losses, fmt.Errorf("%s and %s cannot lose power together: call Join first", d.dir, one.dir)
		}
		if err := one.awaitEnd(ctx); err != nil {
			return p.losses, err
		}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(p.victims) < len(d.disks) {
		d.awaitAll()
		d.age()
		if path := d.tangle(p.victims); path != "" {
			p.losses[0].NotObserved = []string{d.relative(path) + ": a node that keeps its power has changed it too"}
			return p.losses, nil
		}
		defer d.setAside(p.victims)()
	}
	return p.losses, errors.Join(p.undo(outcome, seed), d.forget(p.victims))
}

// powerLoss is a call of LoseWith. The file system has only the records of its victims.
type powerLoss struct {
	*Disk
	victims []*Disk
	losses  []Loss // one for each victim
	inodes  renumbering
}

func (p powerLoss) undo(outcome Outcome, seed uint64) error {
	if p.unobserved != "" {
		return fmt.Errorf("%w: %s", ErrUnsupported, p.unobserved)
	}
	for i, d := range p.victims {
		p.losses[i] = Loss{Unused: d.written == 0, Outside: d.outside.data(d.written, d.starts)}
	}
	for _, path := range slices.Sorted(maps.Keys(p.blinded)) {
		p.losses[0].NotObserved = append(p.losses[0].NotObserved, path+": "+p.blinded[path])
	}
	if len(p.blinded) > 0 { // undoing the rest could leave a state that no disk leaves
		return nil
	}
	p.age()
	outcome = p.keepSome(outcome, rand.New(rand.NewPCG(seed, 0)))
	if err := p.nameRemoved(); err != nil {
		return fmt.Errorf("%w: %s%w", ErrUnsupported, cannotKeep, err)
	}
	for _, restore := range []func() error{p.restoreNames, p.restoreFiles} {
		if err := restore(); err != nil {
			return fmt.Errorf("%w: %w", ErrIncomplete, err)
		}
	}
	p.inodes.report()
	for i := range p.losses {
		loss := &p.losses[i]
		loss.Outcome = outcome
		for _, c := range loss.Changes {
			loss.Details = append(loss.Details, c.Path+": "+c.What)
		}
	}
	return nil
}

func (p powerLoss) lossOf(d *Disk) *Loss { return &p.losses[slices.Index(p.victims, d)] }

// restoreNames undoes the changes of names and attributes.
func (p powerLoss) restoreNames() error {
	for _, c := range slices.Backward(p.journal) {
		if c.undo == nil {
			continue
		}
		path, text, err := c.undo.undo()
		if err != nil {
			return err
		}
		p.inodes.add(c)
		loss := p.lossOf(c.by)
		loss.Names, loss.Changes = append(loss.Names, path), append(loss.Changes, Change{c.by.relative(path), text})
	}
	for _, loss := range p.losses {
		slices.Reverse(loss.Changes)
	}
	return nil
}

// awaitEnd waits until all programs started on this Disk, and their children, have ended.
func (d *Disk) awaitEnd(ctx context.Context) error {
	d.mu.Lock()
	sessions := slices.Clone(d.sessions)
	d.mu.Unlock()
	for _, s := range sessions {
		select {
		case <-s.ended:
		case <-ctx.Done():
			return fmt.Errorf("a program still uses %s: kill it first: %w", d.dir, ctx.Err())
		}
	}
	return nil
}

// restoreFiles undoes the changes of contents. The names must have been restored.
func (p powerLoss) restoreFiles() error {
	names, err := p.findFiles()
	if err != nil {
		return err
	}
	for _, f := range slices.SortedFunc(maps.Values(p.files), func(a, b *file) int { return cmp.Compare(a.path, b.path) }) {
		bytes, text := f.describeLoss()
		loss := p.lossOf(f.writers[0])
		loss.Bytes += bytes
		if path, exists := names[f.id]; exists && text != "" {
			loss.Files, loss.Changes = append(loss.Files, path), append(loss.Changes, Change{f.writers[0].relative(path), text})
			if err := f.restore(); err != nil {
				return err
			}
		}
	}
	return nil
}

// findFiles returns a name for each changed file that has one. A volume can be large, so it searches only if one has moved.
func (p powerLoss) findFiles() (map[identity]string, error) {
	names, roots := map[identity]string{}, map[string]string{}
	for id, f := range p.files {
		if d := f.writers[0]; identityAt(f.path) == id && d.contains(f.path) {
			names[id] = f.path
		} else if f.stat().Nlink > 0 {
			for _, mover := range p.disks { // another one may have moved it out of its writer's volumes
				for _, r := range mover.roots {
					if _, holds := below(r.Path, f.path); holds || mover == d {
						roots[r.Path] = mover.keptFor(r.Path)
					}
				}
			}
		}
	}
	for dir, kept := range roots {
		err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
			switch {
			case path == kept, errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ELOOP): // an overlay hides its own upper folder so
				return fs.SkipDir
			case err == nil && e.Type().IsRegular():
				names[identityAt(path)] = path
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return names, nil
}

// describeLoss says what restore will undo, and how many written bytes that is. The text is "" if it is nothing.
func (f *file) describeLoss() (bytes int64, text string) {
	var written []span
	var failed, other bool
	for _, p := range f.pages {
		failed = failed || p.failed
		for _, e := range p.edits {
			if other = other || !e.written; e.written {
				bytes, written = bytes+e.length(), append(written, e.span)
			}
		}
	}
	var parts []string
	if bytes > 0 {
		parts = append(parts, fmt.Sprintf("lost %s at %s", plural.Count(bytes, "written byte"), describeSpans(written)))
	}
	if failed {
		parts = append(parts, "a sync of them had failed")
	}
	if other {
		parts = append(parts, "has contents back that were cut out")
	}
	if length := f.length(); length != f.size {
		parts = append(parts, fmt.Sprintf("its size went from %d to %d", length, f.size))
	}
	return bytes, strings.Join(parts, "; ")
}

// describeSpans joins spans that touch, and lists the first few.
func describeSpans(spans []span) string {
	const most = 8
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.start, b.start) })
	joined := spans[:1]
	for _, s := range spans[1:] {
		if last := &joined[len(joined)-1]; s.start <= last.end {
			last.end = max(last.end, s.end)
		} else {
			joined = append(joined, s)
		}
	}
	var texts []string
	for _, s := range joined[:min(most, len(joined))] {
		texts = append(texts, fmt.Sprintf("%d-%d", s.start, s.end))
	}
	if len(joined) > most {
		texts = append(texts, fmt.Sprintf("and %s up to %d", plural.Count(len(joined)-most, "more place"), joined[len(joined)-1].end))
	}
	return strings.Join(texts, ", ")
}
