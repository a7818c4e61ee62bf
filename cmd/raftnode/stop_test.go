package main

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"
)

// TestStop_HandsOverBeforeItWaitsForClients: a leader that is told to stop while a client uploads must hand over at once. The
// other nodes accept writes, and then the client may finish.
func TestStop_HandsOverBeforeItWaitsForClients(t *testing.T) {
	nodes, leader := startInProcess(t)
	stopDuringUpload(t, nodes, leader)
	for id, n := range nodes {
		// An earlier write could be redirected to the old leader, which may close the connection without a response.
		until(t, id+" to know the next leader", func() bool {
			next := n.replica.Leader().Leader
			return next != "" && next != leader.config.raft.ID
		})
		if _, _, err := awaitAnswer("PUT", "http://"+n.http.Addr().String()+"/v1/kv/other", "v", http.StatusOK); err != nil {
			t.Errorf("write at %s: %v", id, err)
		}
	}
}

// stopDuringUpload begins to stop the leader while a client uploads, and removes it from nodes. The upload lasts until the test ends.
func stopDuringUpload(t *testing.T, nodes map[string]*node, leader *node) {
	t.Helper()
	leader.drainTime = time.Hour
	conn, err := net.Dial("tcp", leader.http.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	fmt.Fprint(conn, "PUT /v1/kv/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n")
	client := bufio.NewReader(conn)
	if line, err := client.ReadString('\n'); err != nil || !strings.Contains(line, "100 Continue") {
		t.Fatalf("the leader answers %q, %v", line, err)
	}
	fmt.Fprint(conn, "a") // the upload is under way

	delete(nodes, string(leader.config.raft.ID))
	stopped := make(chan error, 1)
	go func() { stopped <- leader.stop("test") }()
	t.Cleanup(func() {
		fmt.Fprint(conn, "bcdefghi")
		if rest, err := io.ReadAll(client); err != nil || !strings.Contains(string(rest), "HTTP/1.1 ") {
			t.Errorf("the client that finished its upload got %q, %v", rest, err)
		}
		if err := <-stopped; err != nil {
			t.Error(err)
		}
	})
}
