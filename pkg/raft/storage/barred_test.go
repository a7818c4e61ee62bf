package storage

import (
	"slices"
	"testing"

	"whitewater/pkg/raft/storage/vfs"
)

func TestBar_LastsUntilANewCluster(t *testing.T) {
	files := vfs.NewMem()
	log, _ := mustOpen(t, testOptions(files))
	must(t, log.Bar())
	options := Options{Dir: testDir, NodeID: "n1", FS: files.Crash(vfs.LoseAll, nil)}
	mustClose(t, log)

	log, found := mustOpen(t, options)
	if !found.Barred {
		t.Error("the directory is not barred after a loss of power")
	}
	_, err := log.BeginCluster("new", found)
	must(t, err)
	mustClose(t, log)

	log, found = mustOpen(t, options)
	mustClose(t, log)
	if found.Barred {
		t.Error("the directory is barred from its new cluster")
	}
}

func TestBarWith_KeepsItsConditionsUntilUnbar(t *testing.T) {
	options := testOptions(vfs.NewMem())
	log, _ := mustOpen(t, options)
	conditions := []string{"n2=a:1", "n3=b:1"}
	must(t, log.BarWith(conditions))
	mustClose(t, log)

	log, found := mustOpen(t, options)
	if found.Barred || !slices.Equal(found.BarredWith, conditions) {
		t.Errorf("barred: %v, with %q", found.Barred, found.BarredWith)
	}
	must(t, log.Unbar())
	mustClose(t, log)

	log, found = mustOpen(t, options)
	mustClose(t, log)
	if found.Barred || found.BarredWith != nil {
		t.Errorf("after Unbar, barred: %v, with %q", found.Barred, found.BarredWith)
	}
}
