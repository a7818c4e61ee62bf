//go:build linux && (amd64 || arm64)

package diskfault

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
)

// Lose simulates a power loss: it undoes every change that is not durable. Whatever remains counts as durable from then on.
// Kill the program first; Lose waits until all the program's processes have ended. If some file operations were not tracked, Lose undoes
// nothing and returns ErrUnsupported.
func (d *Disk) Lose(ctx context.Context) (Loss, error) { return d.LoseSome(ctx, KeepNothing, 0) }

// LoseSome is like Lose, but the outcome says which changes survive although they are not durable. The seed decides the details.
func (d *Disk) LoseSome(ctx context.Context, outcome Outcome, seed uint64) (Loss, error) {
	if !slices.Contains(Outcomes(), outcome) {
		return Loss{}, fmt.Errorf("%q is no outcome of a power loss: use one of %q", outcome, Outcomes())
	}
	if err := d.awaitEnd(ctx); err != nil {
		return Loss{}, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.unobserved != "" {
		return Loss{}, errors.Join(fmt.Errorf("%w: %s", ErrUnsupported, d.unobserved), d.forget())
	}
	loss := Loss{Unused: d.written == 0, Outside: d.outside.data(d.written)}
	for _, path := range slices.Sorted(maps.Keys(d.blinded)) {
		loss.NotObserved = append(loss.NotObserved, path+": "+d.blinded[path])
	}
	if len(loss.NotObserved) > 0 { // undoing the rest could leave a state that no disk leaves
		return loss, d.forget()
	}
	d.age()
	loss.Outcome = d.keepSome(outcome, rand.New(rand.NewPCG(seed, 0)))
	if err := d.nameRemoved(); err != nil {
		return Loss{}, errors.Join(fmt.Errorf("%w: %s%w", ErrUnsupported, cannotKeep, err), d.forget())
	}
	for _, c := range slices.Backward(d.journal) {
		if c.undo == nil {
			continue
		}
		path, text, err := c.undo.undo()
		if err != nil {
			return loss, fmt.Errorf("%w: %w", ErrIncomplete, err)
		}
		loss.Names, loss.Changes = append(loss.Names, path), append(loss.Changes, Change{d.relative(path), text})
	}
	slices.Reverse(loss.Changes)
	if err := d.restoreFiles(&loss); err != nil {
		return loss, fmt.Errorf("%w: %w", ErrIncomplete, err)
	}
	for _, c := range loss.Changes {
		loss.Details = append(loss.Details, c.Path+": "+c.What)
	}
	return loss, d.forget()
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

func (d *Disk) relative(path string) string {
	return cmp.Or(strings.TrimPrefix(strings.TrimPrefix(path, d.dir), "/"), ".")
}

// restoreFiles undoes the changes of contents. The names must have been restored.
func (d *Disk) restoreFiles(loss *Loss) error {
	names := map[identity]string{}
	err := filepath.WalkDir(d.dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() {
			names[identityAt(path)] = path
		}
		if path == d.dir && errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
	if err != nil {
		return err
	}
	for _, f := range slices.SortedFunc(maps.Values(d.files), func(a, b *file) int { return cmp.Compare(a.path, b.path) }) {
		bytes, text := f.describeLoss()
		loss.Bytes += bytes
		if path, exists := names[f.id]; exists && text != "" {
			loss.Files, loss.Changes = append(loss.Files, path), append(loss.Changes, Change{d.relative(path), text})
			if err := f.restore(); err != nil {
				return err
			}
		}
	}
	return nil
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
		parts = append(parts, fmt.Sprintf("lost %d written bytes at %s", bytes, describeSpans(written)))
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
		texts = append(texts, fmt.Sprintf("and %d more places up to %d", len(joined)-most, joined[len(joined)-1].end))
	}
	return strings.Join(texts, ", ")
}
