//go:build linux && (amd64 || arm64)

package disk

import (
	"cmp"
	"maps"
	"path/filepath"
	"regexp"
	"slices"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/sdkfile"
)

// outside counts what a program does to files outside the data directory. Logs belong there; its data does not, since no fault reaches it.
type outside map[string]*outsideFile

type outsideFile struct {
	writes, syncs int
	replaced      int   // the writes to the files that had its name before
	setup         int   // how many of the writes an installer has made, which may repeat them at each start
	size          int64 // before the last write
	readable      bool  // it is open for reading too, which a log is not
	dirty         bool  // it was written after its last sync
	isRemoved     bool
}

func (o outside) written(f *openFile) {
	const most = 1024
	if o[f.path] == nil {
		if len(o) >= most {
			maps.DeleteFunc(o, func(_ string, f *outsideFile) bool { return f.writes < often })
		}
		_, flags := f.position()
		o[f.path] = &outsideFile{readable: flags&unix.O_ACCMODE == unix.O_RDWR}
	}
	file := o[f.path]
	file.writes, file.dirty, file.size = file.writes+1, true, f.Size
}

func (o outside) synced(f *openFile) {
	if file := o[f.path]; file != nil {
		file.syncs, file.dirty = file.syncs+1, false
	}
}

// renamed adds what a file has got under a temporary name to its final one.
func (o outside) renamed(from, to string) {
	file := o[from]
	if file == nil {
		return
	}
	delete(o, from)
	if old := o[to]; old != nil {
		file.setup, file.replaced = old.setup, old.replaced+old.writes
	}
	o[to] = file
}

func (o outside) removed(path string) {
	if file := o[path]; file != nil {
		file.isRemoved = true
	}
}

func (o outside) installed() {
	for _, file := range o {
		file.setup = file.replaced + file.writes
	}
}

// claim matches the files by which a program shows that it runs, and the kernel's own.
var claim = regexp.MustCompile(`(?i)[./_-](pid|lock|lck)(file|\.[^/]*)?$|/(pids|run/lock)/[^/]+$|^/proc/`)

// byProduct matches the folders in which runtimes and package managers keep their logs and caches.
var byProduct = regexp.MustCompile(`/(\.npm|__pycache__|(node|v8)-compile-cache[^/]*|hsperfdata_[^/]*)/`)

// mayBeData reports whether a file is more than a process id, a by-product, or the settings that each start writes anew.
func (f *outsideFile) mayBeData(path string, starts int) bool {
	const longestClaim = 256
	isClaim := claim.MatchString(path) && f.size < longestClaim
	isByProduct := byProduct.MatchString(path) && f.syncs == 0
	return !isClaim && !isByProduct && !sdkfile.Is(path) && f.replaced+f.writes > f.setup*starts
}

// unsynced reports whether a file was written after its last sync.
func (o outside) unsynced(path string) bool { return o[path] != nil && o[path].dirty }

// often is more writes or syncs than a program spends on its settings or its process id.
const often = 20

// data returns the files that look like the program's data, the most written first. inside counts the writes in the data directory.
func (o outside) data(inside int64, starts int) []string {
	const most = 5
	var paths []string
	for path, f := range o {
		busiest := f.writes >= often && int64(f.writes) > inside
		if f.mayBeData(path, starts) && (inside == 0 || f.syncs >= often || busiest && (f.readable || int64(f.writes) > often*inside)) {
			paths = append(paths, path)
		}
	}
	paths = o.withoutProbes(paths, starts)
	slices.SortFunc(paths, func(a, b string) int { return cmp.Or(o[b].writes-o[a].writes, cmp.Compare(a, b)) })
	return paths[:min(most, len(paths))]
}

// withoutProbes leaves out the few files by which programs try whether they may write to /tmp, as Python does. They remove them.
func (o outside) withoutProbes(paths []string, starts int) []string {
	const mostInAStart = 4
	others := slices.DeleteFunc(slices.Clone(paths), func(path string) bool {
		f := o[path]
		return filepath.Dir(path) == "/tmp" && f.isRemoved && f.replaced+f.writes == 1 && f.syncs == 0
	})
	if len(paths)-len(others) > mostInAStart*max(1, starts) {
		return paths
	}
	return others
}
