package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// TestBackup_UnderLoad: a backup that is taken while clients write has every write that was acknowledged before, and a new cluster
// begins with it. No damaged or incomplete file is accepted.
func TestBackup_UnderLoad(t *testing.T) {
	c := newCluster(t)
	leader, follower := c.leader("n1")
	for i := range 50 {
		c.want(leader, "PUT", fmt.Sprint("/v1/kv/before", i), strings.Repeat(fmt.Sprint(i), 4000), http.StatusOK)
	}
	load, stop := context.WithCancel(t.Context())
	var writers sync.WaitGroup
	writing := make(chan struct{}, 1)
	for w := range 2 {
		writers.Go(func() {
			for i := 0; load.Err() == nil; i++ {
				_, _, _ = ask(load, newClient(), "PUT", fmt.Sprint(c.nodes[leader].http, "/v1/kv/during", w), fmt.Sprint(i), nil)
				select {
				case writing <- struct{}{}:
				default:
				}
			}
		})
	}
	<-writing
	response, backup := c.want(follower, "GET", "/v1/snapshot", "", http.StatusOK)
	stop()
	writers.Wait()
	c.stopAll()

	file := filepath.Join(t.TempDir(), "backup")
	save := func(data string) {
		t.Helper()
		if err := os.WriteFile(file, []byte(data), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	damaged := []byte(backup)
	damaged[len(damaged)/2] ^= 1
	for name, data := range map[string]string{
		"truncated": backup[:len(backup)-1], "half": backup[:len(backup)/2], "empty": "", "flipped": string(damaged), "longer": backup + "x",
	} {
		save(data)
		dir := filepath.Join(t.TempDir(), "new")
		for _, command := range [][]string{{"verify", file}, {"restore", file, "--data-dir", dir}} {
			if output, code := offline(command...); code != exitFailed || !strings.Contains(output, file+" is damaged or incomplete at offset") {
				t.Errorf("%s file: %s ended with %d: %s", name, command[0], code, output)
			}
		}
		if left, err := filepath.Glob(dir + "*"); err != nil || len(left) > 0 {
			t.Errorf("%s file: restore left %v, %v", name, left, err)
		}
	}

	save(backup)
	output, code := offline("verify", file)
	expect(t, output, "backup up to entry "+response.Header.Get("Raft-Index"), "members n1, n2, n3", "sound")
	if hint, code := offline("inspect", file); code != exitSettings || !strings.Contains(hint, "use raftnode verify") {
		t.Errorf("inspect of a backup ended with %d: %s", code, hint)
	}
	restored := emptyCluster(t)
	dir := filepath.Join(restored.dir, "n7.raft")
	if output, more := offline("restore", file, "--id", "n7", "--data-dir", dir); code != exitOK || more != exitOK {
		t.Fatalf("verify ended with %d, restore with %d: %s", code, more, output)
	}
	for _, existing := range []string{dir, filepath.Dir(file)} {
		if output, code := offline("restore", file, "--data-dir", existing); code != exitSettings || !strings.Contains(output, "it exists") {
			t.Errorf("restore to an existing directory ended with %d: %s", code, output)
		}
	}
	restored.run("n7", "--peers", "n7=127.0.0.1:0")
	for i := range 50 {
		if _, text := restored.want("n7", "GET", fmt.Sprint("/v1/kv/before", i), "", http.StatusOK); text != strings.Repeat(fmt.Sprint(i), 4000) {
			t.Errorf("before%d has %d bytes after the restore", i, len(text))
		}
	}
	restored.want("n7", "PUT", "/v1/kv/after", "v", http.StatusOK)
	restored.run("n8", "--join", "--cluster-id", restored.status("n7").Cluster)
	restored.change("n7", "POST", "/v1/members", fmt.Sprintf(`{"add":[{"id":"n8","address":%q}]}`, restored.nodes["n8"].rpc), "n7 n8")
	restored.want("n8", "GET", "/v1/kv/before1", "", http.StatusOK)
	restored.stopAll()
}

// TestRecover_OneDiskIsLeft: two of three disks are lost for good. The node that is left shows its data without a leader, and after
// recover it is a cluster of one, which others can join. The old cluster's nodes cannot.
func TestRecover_OneDiskIsLeft(t *testing.T) {
	c := newCluster(t)
	leader, survivor := c.leader("n1")
	for i := range 20 {
		c.want(leader, "PUT", fmt.Sprint("/v1/kv/k", i), fmt.Sprint(i), http.StatusOK)
	}
	c.want(survivor, "GET", "/v1/kv/k19", "", http.StatusOK)
	c.until(survivor+" to store its applied index", func() bool { // a read can return before that
		status := c.status(survivor)
		return status.Applied == status.Committed
	})
	old := c.status(survivor).Cluster
	for id := range c.nodes {
		c.kill(id)
	}
	var lost string
	for id := range c.nodes {
		if id != survivor {
			c.wipe(id)
			delete(c.nodes, id)
			lost = id
		}
	}
	c.start(survivor)
	c.until("a stale read without a leader", func() bool { // it is applied soon after the start
		response, text, err := ask(t.Context(), newClient(), "GET", c.nodes[survivor].http+"/v1/kv/k19?consistency=stale", "", nil)
		return err == nil && response.StatusCode == http.StatusOK && text == "19"
	})
	dir := filepath.Join(c.dir, survivor+".raft")
	if output, code := offline("recover", "--data-dir", dir, "--yes"); code != exitSettings || !strings.Contains(output, "stop the node first") {
		t.Errorf("recover beside the running node ended with %d: %s", code, output)
	}
	c.kill(survivor)

	if output, code := offline("recover", "--data-dir", dir, "--cluster-id", old, "--yes"); code != exitSettings || !strings.Contains(output, "choose another id") {
		t.Fatalf("recover with the old cluster id ended with %d: %s", code, output)
	}
	output, code := offline("recover", "--data-dir", dir)
	if code != exitSettings {
		t.Errorf("recover without --yes ended with %d", code)
	}
	expect(t, output, "only member of a new cluster", "lost: every write that "+survivor+" had not received", "no recover event will be written", "nothing was changed: add --yes")
	output, code = offline("recover", "--data-dir", dir, "--yes", "--event-log", filepath.Join(c.dir, "missing", "events"))
	if after, _ := offline("inspect", dir); code != exitSettings || !strings.Contains(after, `of cluster "`+old+`"`) {
		t.Fatalf("recover with an unusable event log ended with %d: %s\nand left\n%s", code, output, after)
	}
	events := filepath.Join(c.dir, survivor+".events")
	output, code = offline("recover", "--data-dir", dir, "--yes", "--event-log", events)
	if code != exitOK {
		t.Fatalf("recover ended with %d: %s", code, output)
	}
	if text, err := os.ReadFile(events); err != nil || !strings.Contains(string(text), `"event":"recover"`) {
		t.Errorf("the event log has no event recover (%v)", err)
	}
	kept, err := filepath.Glob(filepath.Join(dir, "before-recover-*"))
	if err != nil || len(kept) != 1 {
		t.Fatalf("the old state is kept in %v, %v", kept, err)
	}
	output, _ = offline("inspect", kept[0])
	expect(t, output, `of cluster "`+old+`"`, "\nsound\n")

	c.start(survivor)
	if _, text := c.want(survivor, "GET", "/v1/kv/k19", "", http.StatusOK); text != "19" {
		t.Errorf("k19 is %q after the recovery", text)
	}
	c.want(survivor, "PUT", "/v1/kv/k", "after", http.StatusOK)
	status := c.status(survivor)
	if who, _ := c.members(survivor); who != survivor || status.Cluster == old {
		t.Errorf("members %s of cluster %s, want %s alone in a new one", who, status.Cluster, survivor)
	}
	c.run(lost, "--join", "--cluster-id", status.Cluster, "--rpc-advertise", c.advertise(lost))
	c.change(survivor, "POST", "/v1/members", c.adding(lost), strings.Join(sorted(survivor, lost), " "))
	if _, text := c.want(lost, "GET", "/v1/kv/k19", "", http.StatusOK); text != "19" {
		t.Errorf("%s returns %q", lost, text)
	}
	c.stopAll()
}

// No node could join a cluster whose id raftnode rejects.
func TestNewCluster_InvalidID(t *testing.T) {
	for _, command := range [][]string{{"restore", "file"}, {"recover"}} {
		output, code := offline(append(command, "--data-dir", t.TempDir(), "--cluster-id", "prod 2")...)
		if code != exitSettings || !strings.Contains(output, `--cluster-id "prod 2" must be`) {
			t.Errorf("%s ended with %d: %s", command[0], code, output)
		}
	}
}
