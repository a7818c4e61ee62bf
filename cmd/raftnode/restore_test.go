package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/pkg/raft/protocol"
)

// alone starts n1 as a cluster of one.
func (c *cluster) alone(flags ...string) {
	c.t.Helper()
	c.run("n1", append([]string{"--peers", "n1=127.0.0.1:0"}, flags...)...)
	c.want("n1", "GET", "/readyz", "", http.StatusOK)
}

// numbers writes a key and creates a session. It returns the revision and the session's id.
func (c *cluster) numbers() (revision, session uint64) {
	c.t.Helper()
	var got struct {
		Revision uint64 `json:"revision"`
		Session  uint64 `json:"session,string"`
	}
	_, put := c.want("n1", "PUT", "/v1/kv/k", "v", http.StatusOK)
	_, created := c.want("n1", "POST", "/v1/sessions", "", http.StatusCreated)
	for _, text := range []string{put, created} {
		must(c.t, json.Unmarshal([]byte(text), &got))
	}
	return got.Revision, got.Session
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantCommand runs a command that must end with this exit code and print this text.
func wantCommand(t *testing.T, code int, text string, args ...string) {
	t.Helper()
	if output, got := offline(args...); got != code || !strings.Contains(output, text) {
		t.Fatalf("%q ended with %d, want %d with %q: %s", args, got, code, text, output)
	}
}

// Clients outlive a cluster. No later one gives out their numbers again, also if two of them begin with the same backup.
func TestNewCluster_NumbersAreNew(t *testing.T) {
	t.Parallel()
	c := emptyCluster(t)
	backup, stale := filepath.Join(c.dir, "backup"), filepath.Join(c.dir, "stale")
	c.alone()
	c.want("n1", "PUT", "/v1/kv/in-snapshot", "1", http.StatusOK)
	c.want("n1", "POST", "/v1/snapshot", "", http.StatusAccepted)
	keptRevision, keptSession := c.numbers()
	wantCommand(t, exitOK, "backup up to", "snapshot", "--backup", backup, "--url", c.nodes["n1"].http)
	c.stopAll()
	must(t, os.CopyFS(stale, os.DirFS(filepath.Join(c.dir, "n1.raft")))) // as a follower that has missed the next writes
	c.alone()
	_, highest := c.numbers()
	c.stopAll()

	for _, command := range [][]string{
		{"recover", "--yes", "--data-dir", stale},
		{"restore", backup, "--data-dir", filepath.Join(c.dir, "first")},
		{"restore", backup, "--data-dir", filepath.Join(c.dir, "second")},
	} {
		dir := command[3]
		wantCommand(t, exitOK, "only member of the new cluster", command...)
		wantCommand(t, exitOK, "sound", "verify", dir)
		c.alone("--data-dir", dir)
		c.want("n1", "GET", "/v1/kv/in-snapshot", "", http.StatusOK)
		c.want("n1", "PUT", "/v1/kv/k", "w", http.StatusOK,
			"If-Match", fmt.Sprintf(`"%d"`, keptRevision), "Session-Id", fmt.Sprint(keptSession), "Session-Seq", "1")
		revision, session := c.numbers()
		if revision <= highest || session <= highest {
			t.Errorf("%q: revision %d and session %d, but an earlier cluster gave out %d", command, revision, session, highest)
		}
		highest = session
		c.stopAll()
	}
}

func TestRestore_Targets(t *testing.T) {
	t.Parallel()
	c := emptyCluster(t)
	backup := filepath.Join(c.dir, "backup")
	c.alone("--cluster-id", "old")
	c.numbers()
	wantCommand(t, exitOK, "backup up to", "snapshot", "--backup", backup, "--url", c.nodes["n1"].http)
	c.stopAll()
	directory := func(folders ...string) string {
		dir := t.TempDir()
		for _, folder := range folders {
			must(t, os.MkdirAll(filepath.Join(dir, folder), 0o700))
		}
		return dir
	}
	for _, id := range []string{"old", defaultClusterID([]protocol.NodeID{"n1"})} {
		dir := directory()
		wantCommand(t, exitSettings, "choose another id", "restore", backup, "--data-dir", dir, "--cluster-id", id)
		must(t, os.Remove(dir)) // fails unless it is still empty
	}
	wantCommand(t, exitSettings, `holds "log"`, "restore", backup, "--data-dir", directory("log"))
	wantCommand(t, exitSettings, "not a directory", "restore", backup, "--data-dir", backup)

	interrupted := directory("restoring/log", "snap/half")
	wantCommand(t, exitSettings, "run raftnode restore again",
		"--id", "n1", "--peers", "n1=127.0.0.1:0", "--data-dir", interrupted)
	volume := directory("lost+found/file")
	for _, dir := range []string{directory(), volume, interrupted, filepath.Join(directory(), "new", "deep")} {
		before, _ := os.Stat(dir)
		wantCommand(t, exitOK, "restored to", "restore", backup, "--data-dir", dir)
		if after, err := os.Stat(dir); err != nil || before != nil && !os.SameFile(before, after) {
			t.Errorf("%s was replaced, which a mount point does not allow (%v)", dir, err)
		}
		c.alone("--data-dir", dir)
		c.want("n1", "GET", "/v1/kv/k", "", http.StatusOK)
		c.stopAll()
	}
	_, err := os.Stat(filepath.Join(volume, "lost+found", "file"))
	must(t, err)
}

func TestBackup_ExistingFile(t *testing.T) {
	t.Parallel()
	c := emptyCluster(t)
	c.alone()
	file := filepath.Join(t.TempDir(), "backup")
	command := []string{"snapshot", "--backup", file, "--url", c.nodes["n1"].http}
	content := func(name string) string {
		text, err := os.ReadFile(name)
		must(t, err)
		return string(text)
	}
	must(t, os.WriteFile(file, []byte("notes"), 0o600))
	wantCommand(t, exitSettings, "was not overwritten", command...)
	if got := content(file); got != "notes" {
		t.Errorf("the file holds %q", got)
	}
	must(t, os.Truncate(file, 0))
	wantCommand(t, exitOK, "backup up to", command...)
	for range 2 {
		earlier := content(file)
		c.numbers()
		wantCommand(t, exitOK, "that backup is now "+file+".previous", command...)
		if content(file+".previous") != earlier || content(file) == earlier {
			t.Error("the earlier backup was not kept beside the new one")
		}
	}
	if names, err := filepath.Glob(file + "*"); err != nil || len(names) != 2 {
		t.Errorf("the folder holds %q, %v", names, err)
	}
}
