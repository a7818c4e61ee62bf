package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// begin starts a node as the only voter of a new cluster. It advertises the address of its relay.
func (c *cluster) begin(id string) {
	c.t.Helper()
	c.run(id, "--peers", id+"=127.0.0.1:0", "--cluster-id", "grown", "--rpc-advertise", c.advertise(id))
}

// join starts a node with --join.
func (c *cluster) join(id string) {
	c.t.Helper()
	c.run(id, "--join", "--cluster-id", "grown", "--rpc-advertise", c.advertise(id))
}

func (c *cluster) advertise(id string) string {
	if c.relays[id] == nil {
		c.relays[id] = newRelay(c.t)
	}
	return c.relays[id].listener.Addr().String()
}

// adding returns a request body that adds voters with the addresses of their relays.
func (c *cluster) adding(ids ...string) string {
	var add []string
	for _, id := range ids {
		add = append(add, fmt.Sprintf(`{"id":%q,"address":%q}`, id, c.advertise(id)))
	}
	return `{"add":[` + strings.Join(add, ",") + `]}`
}

// members returns the members that a node shows, for example "n1 n2 n4(joining)".
func (c *cluster) members(id string) (who string, settled bool) {
	c.t.Helper()
	_, text := c.want(id, "GET", "/v1/members", "", http.StatusOK)
	var body struct {
		Committed, Joint bool
		Members          []struct{ ID, Suffrage string }
	}
	if err := json.Unmarshal([]byte(text), &body); err != nil {
		c.t.Fatal(err)
	}
	settled = body.Committed && !body.Joint
	var words []string
	for _, m := range body.Members {
		if m.Suffrage != "voter" {
			m.ID += "(" + m.Suffrage + ")"
			settled = settled && m.Suffrage == "learner"
		}
		words = append(words, m.ID)
	}
	return strings.Join(words, " "), settled
}

// awaitMembers waits until a node shows these members.
func (c *cluster) awaitMembers(id, want string) {
	c.t.Helper()
	c.until(id+" to have the members "+want, func() bool {
		who, _ := c.members(id)
		return who == want
	})
}

// awaitDirectories waits until every node's configuration has all data directories. The leader records a member's directory at
// its first reply, which may come long after the election.
func (c *cluster) awaitDirectories() {
	c.t.Helper()
	for id := range c.nodes {
		c.until(id+" to know all data directories", func() bool {
			_, text := c.want(id, "GET", "/v1/members", "", http.StatusOK)
			return strings.Count(text, `"directory"`) == len(c.nodes)
		})
	}
}

// until waits until seen returns true.
func (c *cluster) until(what string, seen func() bool) {
	c.t.Helper()
	until(c.t, what, seen)
}

func until(t *testing.T, what string, seen func() bool) {
	t.Helper()
	deadline := time.After(startTimeout)
	pause := time.NewTicker(20 * time.Millisecond)
	defer pause.Stop()
	for !seen() {
		select {
		case <-pause.C:
		case <-deadline:
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// change changes the members and waits until the change is committed. It tries again if the leader changes meanwhile.
func (c *cluster) change(id, method, path, body, want string) {
	c.t.Helper()
	client := newClient()
	asked := 0
	c.until("the members "+want, func() bool {
		if who, settled := c.members(id); settled && who == want {
			return true
		}
		resp, text, err := ask(c.t.Context(), client, method, c.nodes[id].http+path, body, nil)
		if err != nil {
			return false // redirected to a leader that has stopped
		}
		switch asked++; {
		case resp.StatusCode == http.StatusOK && asked == 1:
			var members struct{ Committed bool }
			if err := json.Unmarshal([]byte(text), &members); err != nil || !members.Committed {
				c.t.Errorf("%s %s: %d %s", method, path, resp.StatusCode, text)
			}
		case resp.StatusCode == http.StatusBadRequest && asked == 1, resp.StatusCode == http.StatusNotFound:
			c.t.Fatalf("%s %s: %d %s", method, path, resp.StatusCode, text)
		}
		return false
	})
}

// stopAll stops all running nodes.
func (c *cluster) stopAll() {
	c.t.Helper()
	for id, p := range c.nodes {
		if p.cmd.ProcessState != nil {
			continue
		}
		if code, err := p.stop(syscall.SIGTERM); err != nil || code != 0 {
			c.t.Errorf("%s ended with %d, %v", id, code, err)
		}
	}
}

// elections counts the elections that a node has started, according to its events.
func (c *cluster) elections(id string) int {
	c.t.Helper()
	events, err := os.ReadFile(filepath.Join(c.dir, id+".events"))
	if err != nil {
		c.t.Fatal(err)
	}
	return strings.Count(string(events), `"role":"candidate"`)
}

// wipe deletes the data directory of a stopped node.
func (c *cluster) wipe(id string) {
	c.t.Helper()
	if err := os.RemoveAll(filepath.Join(c.dir, id+".raft")); err != nil {
		c.t.Fatal(err)
	}
}

// A cluster grows from one node to three, which find each other by their advertised addresses. The new nodes get a snapshot,
// vote, and go on without the first one. All nodes can restart with their original flags.
func TestMembers_GrowFromOneToThree(t *testing.T) {
	c := emptyCluster(t, "--snapshot-entries", "20", "--snapshot-keep", "5")
	c.begin("n1")
	for i := range 50 {
		c.want("n1", "PUT", fmt.Sprint("/v1/kv/k", i%7), fmt.Sprint(i), http.StatusOK)
	}
	c.join("n2")
	c.join("n3")
	if who, _ := c.members("n2"); who != "" {
		t.Errorf("n2 shows the members %q before it was added", who)
	}
	c.want("n2", "GET", "/v1/status", "", http.StatusOK)
	c.change("n1", "POST", "/v1/members", c.adding("n2", "n3"), "n1 n2 n3")
	for _, id := range []string{"n2", "n3"} {
		c.awaitMembers(id, "n1 n2 n3")
		if _, text := c.want(id, "GET", "/v1/kv/k6", "", http.StatusOK); text != "48" {
			t.Errorf("%s returns %q", id, text)
		}
	}

	c.kill("n1")
	c.want("n2", "PUT", "/v1/kv/k", "without n1", http.StatusOK)
	if _, text := c.want("n3", "GET", "/v1/kv/k", "", http.StatusOK); text != "without n1" {
		t.Errorf("n3 returns %q", text)
	}
	c.begin("n1")
	if _, text := c.want("n1", "GET", "/v1/kv/k", "", http.StatusOK); text != "without n1" {
		t.Errorf("n1 returns %q after its restart", text)
	}
	c.awaitMembers("n1", "n1 n2 n3")
	c.kill("n2")
	c.kill("n3")
	c.join("n3")
	c.want("n1", "PUT", "/v1/kv/k", "without n2", http.StatusOK)
	c.join("n2")
	if _, text := c.want("n2", "GET", "/v1/kv/k", "", http.StatusOK); text != "without n2" {
		t.Errorf("n2 returns %q after its restart", text)
	}
	c.stopAll()
}

// A follower and then the leader are removed. The other nodes go on, and removed nodes do not start elections there, even
// after a restart.
func TestMembers_Removed(t *testing.T) {
	c := newCluster(t)
	c.awaitDirectories()
	leader, follower := c.leader("n1")
	c.want(leader, "PUT", "/v1/kv/k", "three", http.StatusOK)
	third := strings.Trim(strings.NewReplacer(leader, "", follower, "").Replace("n1n2n3"), " ")

	c.change(third, "DELETE", "/v1/members/"+follower, "", strings.Join(sorted(leader, third), " ")) // redirected to the leader
	c.awaitMembers(follower, strings.Join(sorted(leader, third), " "))                               // the removed node knows it
	c.want(leader, "DELETE", "/v1/members/"+follower, "", http.StatusBadRequest)
	before := c.elections(follower)
	c.kill(follower)
	c.start(follower)
	for i := range 50 {
		c.want(leader, "PUT", "/v1/kv/k", fmt.Sprint(i), http.StatusOK)
	}
	if now := c.elections(follower); now != before {
		t.Errorf("the removed node %s started %d elections", follower, now-before)
	}
	c.until("the removed "+follower+" to know no leader", func() bool {
		resp, _, err := ask(t.Context(), newClient(), "GET", c.nodes[follower].http+"/v1/kv/k", "", nil)
		return err == nil && resp.StatusCode == http.StatusServiceUnavailable
	})

	c.change(leader, "DELETE", "/v1/members/"+leader, "", third)
	c.want(third, "PUT", "/v1/kv/k", "one", http.StatusOK)
	if now, _ := c.leader(third); now != third {
		t.Errorf("%s is the leader, want %s", now, third)
	}
	before = c.elections(leader)
	for i := range 50 {
		c.want(third, "PUT", "/v1/kv/k", fmt.Sprint(i), http.StatusOK)
	}
	if now := c.elections(leader); now != before {
		t.Errorf("the removed node %s started %d elections", leader, now-before)
	}

	// Both can be added again with their old directories.
	c.change(third, "POST", "/v1/members", fmt.Sprintf(`{"add":[{"id":%q},{"id":%q}]}`, leader, follower), "n1 n2 n3")
	c.kill(third)
	for _, id := range []string{leader, follower} {
		if _, text := c.want(id, "GET", "/v1/kv/k", "", http.StatusOK); text != "49" {
			t.Errorf("%s returns %q", id, text)
		}
	}
	c.stopAll()
}

func sorted(a, b string) []string {
	if a > b {
		a, b = b, a
	}
	return []string{a, b}
}

// One request replaces all members. The new ones have the data, and the old ones can be stopped.
func TestMembers_ReplacedAllAtOnce(t *testing.T) {
	c := emptyCluster(t)
	c.begin("n1")
	c.join("n2")
	c.change("n1", "POST", "/v1/members", c.adding("n2"), "n1 n2")
	c.want("n2", "PUT", "/v1/kv/k", "v", http.StatusOK)
	for _, id := range []string{"n3", "n4", "n5"} {
		c.join(id)
	}
	order := strings.TrimSuffix(c.adding("n3", "n4", "n5"), "}") + `,"remove":["n1","n2"]}`
	c.change("n1", "POST", "/v1/members", order, "n3 n4 n5")
	c.awaitMembers("n3", "n3 n4 n5")
	c.kill("n1")
	c.kill("n2")
	for _, id := range []string{"n3", "n4", "n5"} {
		if _, text := c.want(id, "GET", "/v1/kv/k", "", http.StatusOK); text != "v" {
			t.Errorf("%s returns %q", id, text)
		}
	}
	c.want("n3", "PUT", "/v1/kv/k", "w", http.StatusOK)
	c.stopAll()
}

// status is a part of GET /v1/status.
func (c *cluster) status(id string) (status struct {
	Cluster, Leader string
	Term            int
	Committed       int `json:"commit_index"`
	Applied         int `json:"applied_index"`
},
) {
	c.t.Helper()
	_, text := c.want(id, "GET", "/v1/status", "", http.StatusOK)
	if err := json.Unmarshal([]byte(text), &status); err != nil {
		c.t.Fatal(err)
	}
	return status
}

// A node that has lost its data directory must stop and print instructions. After following them it is a member again.
func TestMembers_WipedNodeMustBeAddedAgain(t *testing.T) {
	c := newCluster(t)
	c.awaitDirectories()
	leader, follower := c.leader("n1")
	c.want(leader, "PUT", "/v1/kv/k", "v", http.StatusOK)
	c.want(follower, "GET", "/v1/kv/k", "", http.StatusOK)
	c.kill(follower)
	c.wipe(follower)
	p := c.launch(follower, "--peers", c.peers(), "--fixed-peers")
	if err := p.awaitReady(); err != nil {
		t.Fatal(err)
	}
	c.relays[follower].point(p.rpc)
	if code, err := p.end(); err != nil || code != exitSettings {
		t.Errorf("the wiped node ended with %d, %v", code, err)
	}
	said, err := os.ReadFile(p.stderr)
	if want := fmt.Sprintf("Remove %s and add it again: DELETE /v1/members/%s ", follower, follower); err != nil || !strings.Contains(string(said), want) {
		t.Errorf("the wiped node must print %q, but printed:\n%s", want, said)
	}

	rest := strings.Join(sorted(leader, strings.NewReplacer(leader, "", follower, "").Replace("n1n2n3")), " ")
	c.change(leader, "DELETE", "/v1/members/"+follower, "", rest)
	c.wipe(follower)
	c.run(follower, "--join", "--cluster-id", c.status(leader).Cluster, "--peers", c.peers(), "--fixed-peers")
	c.change(leader, "POST", "/v1/members", fmt.Sprintf(`{"add":[{"id":%q}]}`, follower), "n1 n2 n3")
	if _, text := c.want(follower, "GET", "/v1/kv/k", "", http.StatusOK); text != "v" {
		t.Errorf("%s returns %q", follower, text)
	}
	c.stopAll()
}

// A change that waits for an unreachable node can be canceled. A change goes on after the leader has stopped, and after all
// nodes have restarted.
func TestMembers_ChangeUnderWay(t *testing.T) {
	c := newCluster(t, stableLeader()...)
	leader, follower := c.leader("n1")
	client := newClient()
	c.want(leader, "PUT", "/v1/kv/k", "v", http.StatusOK)
	c.awaitDirectories()
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	answers := make(chan string, 1)
	begin := func() {
		go func() {
			resp, text, err := ask(ctx, client, "POST", c.nodes[leader].http+"/v1/members", c.adding("n4"), nil)
			if err != nil {
				text = err.Error()
			} else {
				text = resp.Status + " " + text
			}
			answers <- text
		}()
		c.awaitMembers(leader, "n1 n2 n3 n4(joining)")
	}
	c.advertise("n4")
	begin()
	if _, text := c.want(leader, "POST", "/v1/members", `{"add":[{"id":"n5"}]}`, http.StatusConflict); !strings.Contains(text, "change_in_progress") {
		t.Errorf("another change at the same time: %s", text)
	}
	c.want(leader, "DELETE", "/v1/members/n4", "", http.StatusOK)
	if answer := <-answers; !strings.HasPrefix(answer, "409 Conflict") || !strings.Contains(answer, "change_canceled") {
		t.Errorf("the response to the canceled change is %s", answer)
	}
	if who, settled := c.members(leader); who != "n1 n2 n3" || !settled {
		t.Errorf("members %s", who)
	}

	begin()
	// The write commits the second change. Until the read, the follower may still show the first one.
	c.want(leader, "PUT", "/v1/kv/k", "joining", http.StatusOK)
	c.want(follower, "GET", "/v1/kv/k", "", http.StatusOK)
	c.awaitMembers(follower, "n1 n2 n3 n4(joining)")
	giveUp() // the client disconnects, but the change goes on
	<-answers
	c.kill(leader)
	c.want(follower, "PUT", "/v1/kv/k", "after", http.StatusOK)
	c.awaitMembers(follower, "n1 n2 n3 n4(joining)")
	for _, id := range []string{"n1", "n2", "n3"} {
		if id != leader {
			c.kill(id)
		}
	}
	c.flags = nil // the default timeout shortens the next election
	for _, id := range []string{"n1", "n2", "n3"} {
		c.start(id)
	}
	c.run("n4", "--join", "--cluster-id", c.status(leader).Cluster, "--rpc-advertise", c.advertise("n4"))
	for id := range c.nodes {
		c.awaitMembers(id, "n1 n2 n3 n4")
	}
	if _, text := c.want("n4", "GET", "/v1/kv/k", "", http.StatusOK); text != "after" {
		t.Errorf("n4 returns %q", text)
	}
	c.stopAll()
}
