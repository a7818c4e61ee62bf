package main

import (
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// The mistake follows the death at once, so the age of the last contact would not reveal it.
func TestMembers_WrongRemovalIsRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("waits for three requests to time out")
	}
	c := newCluster(t, stableLeader()...)
	leader, dead := c.leader("n1")
	healthy := slices.DeleteFunc([]string{"n1", "n2", "n3"}, func(id string) bool { return id == leader || id == dead })[0]
	if _, err := c.nodes[dead].stop(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	c.want(healthy, "PUT", "/v1/kv/k", "before", http.StatusOK)
	command := c.clientOf(healthy)
	if code, _, said := command("members", "--remove", healthy); code != exitFailed || !strings.Contains(said, "no answer from "+dead) {
		t.Fatalf("exit code %d: %s", code, said)
	}
	c.want(leader, "DELETE", "/v1/members/"+leader, "", http.StatusConflict)
	c.want(leader, "PUT", "/v1/kv/k", "after", http.StatusOK)

	command("members", "--remove", healthy, "--force") // cannot finish without the dead member
	if _, members := c.want(leader, "GET", "/v1/members", "", http.StatusOK); !strings.Contains(members, `"joint":true`) {
		t.Errorf("--force began no change: %s", members)
	}
}
