package recording

import (
	"bufio"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"time"

	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// Programs write to their files of output directly, so that the harness never slows them down. It only looks at the sizes.
const (
	lookAtSizes = 20 * time.Millisecond
	lookForNew  = 250 * time.Millisecond
)

// outputSizes records how the output of the nodes grows.
type outputSizes struct {
	folder *runfolder.Folder
	out    *bufio.Writer
	sizes  map[string]int64 // by file
	listed time.Time
}

// DateOutput writes runfolder.PrintedFile until the returned function is called.
func DateOutput(folder *runfolder.Folder) (stop func() error) {
	file, err := os.Create(folder.Path(runfolder.PrintedFile))
	if err != nil {
		return func() error { return err }
	}
	o := outputSizes{folder: folder, out: bufio.NewWriter(file), sizes: map[string]int64{}}
	stopped := make(chan struct{})
	go func() {
		for tick := time.Tick(lookAtSizes); ; {
			select {
			case <-tick:
				o.look(time.Since(o.listed) > lookForNew)
				_ = o.out.Flush() // a run is also judged while it goes on, or after a kill; the last Flush repeats the error
			case stopped <- struct{}{}:
				return
			}
		}
	}()
	return func() error {
		<-stopped
		o.look(true)
		return errors.Join(o.out.Flush(), file.Close())
	}
}

func (o *outputSizes) look(forNew bool) {
	if forNew {
		o.listed = time.Now()
		names, _ := fs.Glob(os.DirFS(o.folder.Dir), "*/*std???.log") // the pattern is valid
		for _, name := range names {
			o.sizes[name] += 0
		}
	}
	for name, size := range o.sizes {
		if info, err := os.Stat(o.folder.Path(name)); err == nil && info.Size() > size {
			o.sizes[name] = info.Size()
			age := time.Since(info.ModTime())
			if age < 0 || age > 2*lookForNew { // a file server may have another clock
				age = 0
			}
			_ = json.NewEncoder(o.out).Encode(runfolder.Printed{File: name, Bytes: info.Size(), Mono: record.Monotonic() - int64(age)}) // Flush reports it
		}
	}
}
