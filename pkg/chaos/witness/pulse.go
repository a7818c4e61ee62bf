package witness

import (
	"sync"
	"sync/atomic"
	"time"
)

// beatEvery is the time between two beats.
const beatEvery = 20 * time.Millisecond

// pulse detects that the proxy's process was suspended. It records the time at regular intervals, called beats. A late beat means that the
// process did not run.
type pulse struct {
	born  time.Time
	last  atomic.Int64 // the last beat, ns since born; 0: not started
	stall atomic.Int64 // the time of the last late beat, ns since born
	ended chan struct{}
	once  sync.Once
	wg    sync.WaitGroup
}

func newPulse() *pulse { return &pulse{born: time.Now(), ended: make(chan struct{})} }

func (p *pulse) start() {
	p.last.Store(max(1, int64(time.Since(p.born))))
	p.wg.Go(func() {
		ticker := time.NewTicker(beatEvery)
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				p.beat(time.Now())
			case <-p.ended:
				return
			}
		}
	})
}

func (p *pulse) beat(now time.Time) {
	t := int64(now.Sub(p.born))
	if t-p.last.Load() > int64(allowance) {
		p.stall.Store(t)
	}
	p.last.Store(t)
}

// missed reports whether the process was suspended between begin and now.
func (p *pulse) missed(begin, now time.Time) bool {
	last := p.last.Load()
	if last == 0 {
		return false
	}
	return p.stall.Load() > int64(begin.Sub(p.born)) || int64(now.Sub(p.born))-last > int64(allowance)
}

func (p *pulse) stop() {
	p.once.Do(func() { close(p.ended) })
	p.wg.Wait()
}
