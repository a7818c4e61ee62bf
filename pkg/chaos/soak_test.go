package chaos

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"sync"
	"testing"
	"time"

	"whitewater/pkg/chaos/socket"
)

var (
	soakDuration = flag.Duration("soak.duration", 2*time.Second, "how long TestSoak changes faults under traffic")
	soakSeed     = flag.Uint64("soak.seed", 1, "seed of TestSoak; 0 draws one")
)

// soak is one run of TestSoak: links of several classes, their traffic, and what was wrong.
type soak struct {
	*proxyFixture
	seed    uint64
	table   []byte // streams are pieces of it
	links   []*soakLink
	workers sync.WaitGroup
	servers sync.WaitGroup
	ended   chan struct{} // no new streams and calls in this round
	rounds  uint64

	mu       sync.Mutex // guards problems, moved
	problems []string
	moved    map[soakClass]int64 // bytes that arrived
}

// soakClass says which faults a link can get, and so what must be true for its traffic.
type soakClass string

const (
	soakSafe   soakClass = "safe"   // nothing that loses bytes: every one arrives, and every end
	soakCut    soakClass = "cut"    // connections may end early: what arrives is what was sent, from its beginning
	soakWild   soakClass = "wild"   // everything: the ends of a connection end
	soakCalls  soakClass = "calls"  // frames, nothing lost: every call gets its own answer, once
	soakFrames soakClass = "frames" // frames, everything: an answer that comes is to a call that was made
)

// soakRound is how long changes are made before all faults are removed and all data must have arrived.
const soakRound = 5 * time.Second

// TestSoak makes random changes of all kinds under traffic with checksums, in rounds. All data arrives that no fault may lose, and in the
// end there are not more goroutines, descriptors or memory than at the start.
//
//	make soak DURATION=1h SEED=7
func TestSoak(t *testing.T) {
	duration := *soakDuration
	s := newSoak(t)
	defer func() {
		if t.Failed() {
			t.Logf("to run it again: make soak DURATION=%s SEED=%d", duration, s.seed)
		}
	}()
	s.traffic(2)
	s.quiesce()
	before := s.footprint()

	changes := 0
	for end := time.Now().Add(duration); time.Now().Before(end) && !t.Failed(); {
		s.traffic(4)
		changes += s.changeFor(min(soakRound, time.Until(end)))
		s.quiesce()
	}
	s.judge(before)
	t.Logf("seed %d: %d changes in %s, bytes that arrived %v", s.seed, changes, duration, s.moved)
	for class := range s.moved {
		if s.moved[class] == 0 {
			t.Errorf("nothing arrived over %s links", class)
		}
	}
}

func newSoak(t *testing.T) *soak {
	s := &soak{seed: *soakSeed, moved: make(map[soakClass]int64)}
	if s.seed == 0 {
		s.seed = rand.Uint64()
	}
	t.Cleanup(s.stop) // after the proxy's end, which ends what a failed test has left on its way
	s.proxyFixture = newProxyFixture(t, Options{Seed: s.seed})
	s.table = make([]byte, 1<<20)
	rng := rand.NewChaCha8([32]byte{})
	_, _ = rng.Read(s.table)
	for i, class := range []soakClass{soakSafe, soakSafe, soakCut, soakWild, soakCalls, soakFrames} {
		s.addLink(class, fmt.Sprintf("%s%d", class, i))
	}
	return s
}

// problem reports an error.
func (s *soak) problem(format string, args ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.problems) < 20 {
		s.problems = append(s.problems, fmt.Sprintf(format, args...))
	}
}

func (s *soak) arrived(class soakClass, bytes int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.moved[class] += int64(bytes)
}

func (s *soak) over() bool {
	select {
	case <-s.ended:
		return true
	default:
		return false
	}
}

// quiesce removes all faults and waits for the end of the traffic.
func (s *soak) quiesce() {
	s.t.Helper()
	close(s.ended)
	must(s.t, s.try(Reset{}))
	upstreams := make(map[string]string)
	for _, l := range s.links {
		upstreams[l.name] = l.upstream.Addr().String()
	}
	_, err := Do(s.ctx, s, SetUpstreams(upstreams))
	must(s.t, err)
	done := make(chan struct{})
	go func() {
		s.workers.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(6 * patience):
		s.t.Fatalf("seed %d: traffic does not end; %v\n%s", s.seed, s.problems, stacks())
	}
	for _, l := range s.links { // what a client has given up may still be there
		s.awaitNoConnections(l)
	}
}

func (s *soak) awaitNoConnections(l *soakLink) {
	s.t.Helper()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(patience); ; <-tick.C {
		conns, err := s.Connections(s.ctx, l.name)
		must(s.t, err)
		if len(conns) == 0 {
			return
		}
		if time.Now().After(deadline) {
			s.t.Fatalf("seed %d: connections stay on %s: %+v\n%s", s.seed, l.name, conns, stacks())
		}
	}
}

// stacks returns the stacks of all goroutines.
func stacks() []byte {
	b := make([]byte, 1<<20)
	return b[:runtime.Stack(b, true)]
}

// footprint is the resources of the process.
type footprint struct {
	goroutines, descriptors int
	heap                    uint64
}

func (s *soak) footprint() footprint {
	s.Close()
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	fds, err := os.ReadDir("/proc/self/fd")
	must(s.t, err)
	return footprint{runtime.NumGoroutine(), len(fds), m.HeapAlloc}
}

// judge compares the resources with those at the start.
func (s *soak) judge(before footprint) {
	s.t.Helper()
	const heapSlack = 8 << 20
	var now footprint
	s.await(func() bool {
		now = s.footprint()
		return now.goroutines <= before.goroutines && now.descriptors <= before.descriptors+2*socket.MaxIdlePipes && now.heap <= before.heap+heapSlack
	}, fmt.Sprintf("seed %d: something has grown: %+v", s.seed, before))
	s.t.Logf("before %+v, after %+v", before, now)
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range s.problems {
		s.t.Errorf("seed %d: %s", s.seed, p)
	}
}

// changeFor makes random changes, and looks at everything, for so long. It returns how many took effect.
func (s *soak) changeFor(d time.Duration) (made int) {
	c := &soakChanges{soak: s, rng: rand.New(rand.NewPCG(s.seed, s.rounds<<32))}
	for end := time.Now().Add(d); time.Now().Before(end) && !s.t.Failed(); {
		err := c.next()
		switch e, refused := errors.AsType[*Error](err); {
		case err == nil:
			made++
		case refused && e.Status < 500: // a name that is not there, or is already
		default:
			s.problem("%v", err)
		}
		pause := time.NewTimer(time.Duration(c.rng.Int64N(int64(20 * time.Millisecond))))
		<-pause.C
	}
	return made
}
