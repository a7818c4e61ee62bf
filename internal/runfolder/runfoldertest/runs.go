package runfoldertest

import (
	"archive/zip"
	"bytes"
	"embed"
	"os"
	"path/filepath"
	"testing"
)

//go:embed runs/*.zip
var archives embed.FS

// Run is a stored run and what the release said about it.
type Run struct {
	Name    string // the release, then the system, the planted bug, or what the run uses
	Verdict string
	Failed  string // a check that failed; "": none
}

// Runs lists the stored runs.
func Runs() []Run {
	return []Run{
		{"1ab35f1-raftnode", "pass", ""},
		{"1ab35f1-vote-twice", "pass", "vote-once"},
		{"e5366d0a-raftnode", "pass", ""},
		{"e5366d0a-fsync-skipped", "pass", "durability"},
		{"e5366d0a-etcd", "pass", ""},
		{"e5366d0a-set", "pass", ""},
		{"c19c431d-raftnode", "pass", ""},
		{"c19c431d-vote-twice", "pass", "vote-once"},
		{"c19c431d-etcd", "pass", ""},
		{"6b66484d-raftnode", "pass", ""},
		{"6b66484d-vote-twice", "pass", "vote-once"},
		{"6b66484d-etcd", "pass", ""},
		{"d6864e3f-raftnode", "pass", ""},
		{"d6864e3f-vote-twice", "pass", "vote-once"},
		{"d6864e3f-etcd", "pass", ""},
		{"d6864e3f-suite", "pass", ""},
		{"d6864e3f-suite-data-lost", "fail", "test-command"},
		{"d6864e3f-request", "pass", ""},
		{"d6864e3f-request-booked-twice", "fail", "test-command"},
		{"d6864e3f-skip", "pass", ""},
		{"d6864e3f-skip-expired", "fail", "test-command"},
		{"bee8d125-raftnode", "pass", ""},
		{"bee8d125-vote-twice", "pass", "vote-once"},
		{"bee8d125-etcd", "pass", ""},
		{"bee8d125-skip", "pass", ""},
		{"bee8d125-suite", "pass", ""},
		{"bee8d125-suite-write-lost", "fail", "lost-writes"},
		{"bee8d125-rounds", "pass", ""},
		{"bee8d125-rounds-booked-twice", "fail", "test-command"},
		{"a388caaa-raftnode", "pass", ""},
		{"a388caaa-vote-twice", "pass", "vote-once"},
		{"a388caaa-etcd", "pass", ""},
		{"a388caaa-suite", "pass", ""},
		{"a388caaa-suite-charged-twice", "fail", "test-command"},
		{"8fa93188-raftnode", "pass", ""},
		{"8fa93188-vote-twice", "pass", "vote-once"},
		{"8fa93188-etcd", "pass", ""},
		{"8fa93188-attempt", "pass", ""},
		{"8fa93188-attempt-charged-twice", "fail", "test-command"},
		{"dbe66992-raftnode", "pass", ""},
		{"dbe66992-vote-twice", "pass", "vote-once"},
	}
}

// Unpack writes the run into a temporary folder of the test, and returns that folder.
func (r Run) Unpack(t testing.TB) string {
	t.Helper()
	packed, err := archives.ReadFile("runs/" + r.Name + ".zip")
	if err != nil {
		t.Fatal(err)
	}
	files, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), r.Name)
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}
