package storage

import (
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
