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
	leader.drainTime = time.Hour // if the leader waited for the client first, the wait below would time out
	conn, err := net.Dial("tcp", leader.http.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	fmt.Fprint(conn, "PUT /v1/kv/k HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n")
	client := bufio.NewReader(conn)
	if line, err := client.ReadString('\n'); err != nil || !strings.Contains(line, "100 Continue") {
		t.Fatalf("the leader answers %q, %v", line, err)
	}
	fmt.Fprint(conn, "a") // the upload is under way

	delete(nodes, string(leader.config.raft.ID))
	stopped := make(chan error, 1)
	go func() { stopped <- leader.stop("test") }()
	defer func() {
		fmt.Fprint(conn, "bcdefghi")
		if rest, err := io.ReadAll(client); err != nil || !strings.Contains(string(rest), "HTTP/1.1 ") {
			t.Errorf("the client that finished its upload got %q, %v", rest, err)
		}
		if err := <-stopped; err != nil {
			t.Error(err)
		}
	}()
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
