package storage

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"whitewater/mutants"
	"whitewater/pkg/raft/protocol"
	"whitewater/pkg/raft/storage/vfs"
)

// crashes returns lifetimes that end with one of the losses after a random number of steps.
func crashes(losses ...vfs.Loss) func(*rand.Rand) lifetime {
	return func(rng *rand.Rand) lifetime {
		c := &crasher{left: rng.IntN(80), rng: rng}
		return lifetime{c.fault, losses[rng.IntN(len(losses))]}
	}
}

// flippedBit flips a bit in an acknowledged batch that is not the last. Open must refuse it.
func flippedBit(options func(FS) Options) error {
	files := vfs.NewMem()
	log, _, err := Open(options(files))
	if err != nil {
		return err
	}
	var ends []int64
	for i := range protocol.Index(4) {
		if err := log.Persist(persist(1, "n1", entriesFrom(i+1, 1, 1)...)); err != nil {
			return err
		}
		ends = append(ends, log.offset)
	}
	if err := log.Close(); err != nil {
		return err
	}
	flip(files, segmentPath(1), ends[1]+20, 1)
	log, found, err := Open(options(files))
	if err == nil {
		return errors.Join(fmt.Errorf("of four entries %d were found, and no damage", len(found.State.Entries)), log.Close())
	}
	if _, ok := errors.AsType[*CorruptError](err); !ok {
		return err
	}
	return nil
}

// TestMutants: simulated crashes and faults find each planted bug of this package, and find nothing in the correct
// code.
func TestMutants(t *testing.T) {
	for name, next := range map[string]func(*rand.Rand) lifetime{
		"ack-before-fsync":   crashes(vfs.LoseAll),
		"fsync-retry":        oneFailedSync(map[string]int{}),
		"torn-tail-append":   crashes(vfs.KeepAll),
		"torn-tail-fatal":    crashes(vfs.KeepAll),
		"bad-middle-cut":     nil,
		"dir-not-synced":     crashes(vfs.LoseAll),
		"term-after-entries": crashes(vfs.KeepAll),
		"snap-compact-first": crashes(vfs.LoseAll),
	} {
		t.Run(name, func(t *testing.T) {
			for _, mutant := range []string{"", name} {
				mutants.Use(t, mutant)
				seeds, caught := uint64(10), error(nil)
				for seed := uint64(0); seed < seeds && caught == nil; seed++ {
					if next == nil {
						caught = flippedBit(testOptions)
					} else {
						_, caught = runLifetimes(seed, 30, testOptions, next)
					}
				}
				if (caught != nil) != (mutant != "") {
					t.Errorf("mutant %q: got %v", mutant, caught)
				}
				if caught != nil {
					t.Logf("%.300v", caught)
				}
			}
		})
	}
}

// TestMutant_RollsOver: with this bug, a log of several segments is complete after Close.
func TestMutant_RollsOver(t *testing.T) {
	options := testOptions(nil)
	options.Dir = t.TempDir()
	mutants.Use(t, "ack-before-fsync")
	load := newWorkload(5)
	log, _ := mustOpen(t, options)
	for range 50 {
		mustPersist(t, log, load.group()...)
	}
	if log.stats().segments < 2 {
		t.Error("no roll was tried")
	}
	mustClose(t, log)
	log, found := mustOpen(t, options)
	if diff := load.future.diff(found.State); diff != "" {
		t.Error(diff)
	}
	mustClose(t, log)
}

// TestMutants_BeginCluster: the crashes of TestBeginCluster_Crash find the planted bug.
func TestMutants_BeginCluster(t *testing.T) {
	mutants.Use(t, "recover-old-id")
	if broken := crashBeginCluster(t); len(broken) == 0 || !strings.Contains(broken[0], "only member of the old cluster") {
		t.Errorf("the crashes found %q", broken)
	}
}
